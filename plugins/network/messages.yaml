# Errors in pasted text that state their own cause, whichever log, event or command output carries them.
signatures:
  netfilter-denied:
    order: 20
    kind: failure
    in: ['*']
    component: firewall
    quotes: false
    pattern: 'Permission denied \(you must be root\)|(?:Could not process rule|[Cc]ache initialization failed|Kernel error received): Operation not permitted'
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
    pattern: 'ipset v[\d.]+: Kernel and userspace incompatible'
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
    pattern: 'cluster-cidr: .*must share the same IP version|service IP family \S+ must match public address family'
    title: 'The node IP and the cluster CIDRs use different IP families (IPv4, IPv6 or dual-stack)'
    object: {resource: IPv4/IPv6}
    steps:
      - text: 'List the same families, in the same order, for the node IP, pod CIDR and Service CIDR.'
    sources: ['https://kubernetes.io/docs/concepts/services-networking/dual-stack/']

  loopback-without-ipv6:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: '(?:dial|listen) tcp6? \[::1\]:\d+: (?:connect|bind): (?:network is unreachable|cannot assign requested address)'
    title: 'A component uses the address ::1, but IPv6 is disabled on the loopback interface'
    object: {sysctl: net.ipv6.conf.lo.disable_ipv6}
    why: 'In a cluster that prefers IPv6, or if localhost resolves to ::1, local connections need that address.'
    steps:
      - text: 'Check the address and the settings that remove it.'
        command: 'ip -6 address show dev lo; sysctl -a -r disable_ipv6; grep -r disable_ipv6 /etc/sysctl.conf /etc/sysctl.d'
      - text: 'Enable IPv6 on the loopback interface, and remove the setting from the file that has it.'
        command: 'sysctl -w net.ipv6.conf.lo.disable_ipv6=0'
        risk: 'Local programs can then connect over IPv6.'
    sources: ['https://docs.kernel.org/networking/ip-sysctl.html']
