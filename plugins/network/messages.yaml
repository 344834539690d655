# Errors in pasted text that state their own cause, whichever log, event or command output carries them.
errors:
  netfilter-denied:
    order: 20
    kind: failure
    in: ['*']
    component: firewall
    quotes: false
    line: 'Permission denied \(you must be root\)|(?:Could not process rule|[Cc]ache initialization failed|Kernel error received): Operation not permitted'
    title: 'Permission denied for netfilter: the process is not root or lacks NET_ADMIN'
    object: {setting: NET_ADMIN}
    steps:
      - text: 'On a host, use sudo. In a pod, run as root with privileged: true, or with NET_ADMIN and NET_RAW.'
    sources: ['https://kubernetes.io/docs/tasks/configure-pod-container/security-context/']

  ipset-too-old:
    order: 20
    kind: failure
    in: ['*']
    component: firewall
    quotes: false
    line: 'ipset v[\d.]+: Kernel and userspace incompatible'
    title: 'ipset is too old for a set that a newer ipset created'
    object: {program: ipset}
    steps:
      - text: 'Upgrade the component that logs the error, usually the CNI plugin, to a release with a newer ipset.'
    sources: ['https://ipset.netfilter.org/ipset.man.html']

  ip-families-differ:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    line: 'cluster-cidr: .*must share the same IP version|service IP family \S+ must match public address family'
    title: 'The node IP and the cluster CIDRs use different IP families (IPv4, IPv6 or dual-stack)'
    object: {resource: IPv4/IPv6}
    steps:
      - text: 'List the same families, in the same order, for the node IP, pod CIDR and Service CIDR.'
    sources: ['https://kubernetes.io/docs/concepts/services-networking/dual-stack/']
