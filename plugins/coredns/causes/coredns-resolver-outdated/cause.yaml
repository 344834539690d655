cause: coredns-resolver-outdated
component: coredns
title: 'CoreDNS uses a resolver that its node no longer has'
sentence: 'CoreDNS on {node} forwards to {coredns.failing-upstream}, which does not respond and is not in the resolv.conf of the node'
object: {apiObject: Deployment kube-system/coredns}
why: 'A pod gets a copy of resolv.conf when it is created, and does not see later changes.'
impact: Pods cannot resolve external names.
diagnosis: External lookups fail only through CoreDNS, which logs timeouts for a server that the node does not use.
proof:
  all:
    - coredns.failing-upstream exists and seen coredns.log.upstream within 5 minutes
    - given not coredns.failing-upstream same as network.any-nameserver[*]
    - given coredns.forward is /etc/resolv.conf on any node and not coredns.forward matches "^(?:\w+://)?\d" on any node
    - given not kubelet.resolv-conf not in [/etc/resolv.conf, /run/systemd/resolve/resolv.conf]
    - connectivity.failed[dns-upstream] exists
    - given connectivity.passed[dns-upstream] exists
    - given not connectivity.failed[dns-pod] exists
    - given not connectivity.drop exists
prior: 0.4
explains: [connectivity.upstream, coredns.upstream]
decidedBy: [coredns.log, network.names]
repair: {apiObject: Deployment kube-system/coredns, do: restart}
steps:
  - text: 'Restart CoreDNS, so that its pods get the current resolv.conf.'
    command: 'kubectl -n kube-system rollout restart deployment coredns'
    risk: 'Affects DNS for all pods.'
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']

facts:
  # The tests ask for the root name servers, and the loop plugin for HINFO. Other names may belong to a stub zone.
  coredns.failing-upstream:
    type: text
    from: [coredns.log]
    pattern: 'plugin/errors: \d+ (?:\. NS|\d+\.\d+\. HINFO): read udp \S+->(?P<subject>(?P<value>[\d.]+)):53: '
  network.any-nameserver:
    type: text
    from: [network.names]
    pattern: '^nameserver\s+(?P<subject>(?P<value>\S+))'
