cause: corefile-binds-loopback
component: coredns
title: 'CoreDNS listens only on loopback'
sentence: 'CoreDNS refuses queries from pods because the Corefile has "bind {coredns.bind}"'
object: {apiField: data.Corefile, in: ConfigMap kube-system/coredns, actual: 'bind {coredns.bind}'}
why: 'The health and ready plugins have their own listeners, so the pods stay Ready.'
impact: Affected pods cannot resolve names through cluster DNS.
diagnosis: The Corefile binds to loopback, and a CoreDNS pod refuses test queries.
scope: cluster
proof:
  all:
    - coredns.bind exists
    - connectivity.failed[dns-pod] contains refused
prior: 0.4
explains: [connectivity.dns, connectivity.upstream]
decidedBy: [coredns.log]
steps:
  - text: 'Remove the bind directive.'
    command: 'kubectl -n kube-system edit configmap coredns'
    risk: 'Affects DNS for all pods.'
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']
