cause: corefile-upstream-unreachable
component: coredns
title: 'The upstream DNS server in the Corefile does not work'
sentence: 'CoreDNS gets no valid response from {coredns.forward}, set by forward in the Corefile, although DNS works on the node'
object: {apiField: data.Corefile, in: ConfigMap kube-system/coredns, actual: 'forward . {coredns.forward}'}
why: 'Cluster names still resolve. The server may be retired, or blocked for this network.'
impact: Pods cannot resolve external names.
diagnosis: The Corefile forwards to a server that the node does not use, and external lookups fail.
scope: cluster
proof:
  all:
    - coredns.forward matches "^(?:\w+://)?\d"
    - given not network.nameserver same as coredns.forward[*] of any node
    - connectivity.failed[dns-upstream] exists
    - given connectivity.passed[dns-upstream] exists
    - given not connectivity.failed[dns-pod] exists
    - given not connectivity.drop exists
prior: 0.4
explains: [connectivity.upstream, coredns.upstream]
decidedBy: [coredns.log]
steps:
  - text: 'Set forward to a reachable server or to /etc/resolv.conf.'
    command: 'kubectl -n kube-system edit configmap coredns'
    risk: 'Affects DNS for all pods.'
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']
