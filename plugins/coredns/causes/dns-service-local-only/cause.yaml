cause: dns-service-local-only
component: coredns
title: 'The DNS Service has internalTrafficPolicy: Local'
sentence: 'Service kube-system/kube-dns has internalTrafficPolicy: Local, so DNS fails on nodes without a CoreDNS pod'
object: {apiField: spec.internalTrafficPolicy, in: Service kube-system/kube-dns, actual: Local, expected: Cluster}
why: 'With this policy, kube-proxy drops the traffic if the node has no endpoint of its own.'
impact: Affected pods cannot resolve names through cluster DNS.
diagnosis: The DNS Service has internalTrafficPolicy set to Local, and queries through it fail.
scope: cluster
proof:
  all:
    - coredns.traffic-policy is Local
    - connectivity.failed[dns-service] exists
    - given not connectivity.failed[dns-pod] exists
    - given not connectivity.failed[api-service] exists
prior: 0.4
explains: [connectivity.dns]
decidedBy: [coredns.log]
steps:
  - text: 'Set internalTrafficPolicy to Cluster.'
    command: 'kubectl -n kube-system edit service kube-dns'
    risk: 'Affects DNS for all pods.'
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']
