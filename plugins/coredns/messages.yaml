# Errors in pasted text that state their own cause, whichever log, event or command output carries them.
signatures:
  corefile-rejected:
    order: 20
    kind: failure
    in: ['*']
    component: coredns
    quotes: false
    pattern: '(?P<object>Corefile:\d+) - (?:Error during parsing|Syntax error)'
    title: 'CoreDNS rejects the directive at {object}'
    object: {apiField: data.Corefile, in: ConfigMap kube-system/coredns, actual: invalid}
    steps:
      - text: 'Correct the directive at {object} in the coredns ConfigMap. It may have been removed in this CoreDNS version.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

  no-upstream-servers:
    order: 20
    kind: failure
    in: ['*']
    component: coredns
    quotes: false
    pattern: 'plugin/forward: no nameservers found'
    title: 'The resolv.conf that CoreDNS gets from the node has no nameserver'
    object: {setting: nameserver, in: resolv.conf, actual: missing}
    steps:
      - text: 'Configure a DNS server on the node, then restart the CoreDNS pods.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

  dns-port-denied:
    order: 20
    kind: failure
    in: ['*']
    component: coredns
    quotes: false
    pattern: 'listen (?:tcp|udp) \S*:53: bind: permission denied|exec /coredns: operation not permitted'
    title: 'CoreDNS runs without an effective NET_BIND_SERVICE capability'
    object: {apiField: securityContext.capabilities, in: Deployment kube-system/coredns}
    steps:
      - text: 'Add NET_BIND_SERVICE to the container. If it is already there, set the pod sysctl net.ipv4.ip_unprivileged_port_start to 53.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

  coredns-forbidden:
    order: 20
    kind: failure
    in: ['*']
    component: coredns
    quotes: false
    pattern: 'serviceaccount:kube-system:coredns\W+cannot (?:list|watch) (?:resource \W+)?(?P<object>\w+)'
    title: 'RBAC does not allow CoreDNS to read {object}'
    object: {apiObject: 'ClusterRole system:coredns'}
    steps:
      - text: 'Grant list and watch on {object} in the ClusterRole system:coredns, and check its binding.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

  coredns-too-old:
    order: 20
    kind: failure
    in: ['*']
    component: coredns
    quotes: false
    pattern: 'plugin/kubernetes.*v1beta1\.EndpointSlice: the server could not find'
    title: 'This CoreDNS version needs an EndpointSlice API that was removed'
    object: {image: coredns}
    steps:
      - text: 'Upgrade CoreDNS.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

  upstream-reply-oversized:
    order: 20
    kind: failure
    in: ['*']
    component: coredns
    quotes: false
    pattern: 'plugin/errors: .*dns: (?:overflow\w* (?:unpacking|header)|buffer size too small)'
    title: 'The upstream DNS server sends oversized UDP responses'
    object: {setting: forward, in: Corefile}
    steps:
      - text: 'Add force_tcp to the forward plugin, or upgrade CoreDNS.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

  upstream-query-limit:
    order: 20
    kind: failure
    in: ['*']
    component: coredns
    quotes: false
    pattern: 'plugin/errors: .*concurrent queries exceeded maximum'
    title: 'CoreDNS has reached max_concurrent of the forward plugin'
    object: {setting: forward.max_concurrent, in: Corefile}
    steps:
      - text: 'Check the latency of the upstream servers, then raise max_concurrent or add replicas.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

  upstream-not-an-address:
    order: 20
    kind: failure
    in: ['*']
    component: coredns
    quotes: false
    pattern: 'plugin/forward: not an IP address or file: \W*(?P<object>[\w./-]+)'
    title: 'The Corefile forwards to {object}, which is neither an IP address nor a file'
    object: {setting: forward, in: Corefile, actual: '{object}'}
    steps:
      - text: 'Use IP addresses in the forward directive.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

  kubelet-without-cluster-dns:
    order: 20
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: 'kubelet does not have ClusterDNS IP configured'
    title: 'kubelet clusterDNS is not set'
    object: {setting: clusterDNS, in: '{path.kubelet-config}', actual: missing}
    steps:
      - text: 'Set clusterDNS to the IP address of the DNS Service, restart the kubelet and recreate the pods.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']
