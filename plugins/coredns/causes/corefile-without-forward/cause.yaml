cause: corefile-without-forward
component: coredns
title: 'The Corefile has no forward plugin'
sentence: 'CoreDNS cannot resolve external names because the Corefile has no forward plugin'
object: {setting: forward, in: Corefile, actual: missing}
why: 'CoreDNS is not a recursive resolver. It needs an upstream server for names outside the cluster.'
impact: Pods cannot resolve external names.
diagnosis: The Corefile has no upstream server, and external lookups fail.
scope: cluster
proof:
  all:
    - coredns.forward is none
    - connectivity.failed[dns-upstream] exists
    - given connectivity.passed[dns-upstream] exists
    - given not connectivity.failed[dns-pod] exists
    - given not connectivity.drop exists
prior: 0.4
explains: [connectivity.upstream]
decidedBy: [coredns.log]
steps:
  - text: 'Add "forward . /etc/resolv.conf" to the root zone.'
    command: 'kubectl -n kube-system edit configmap coredns'
    risk: 'Affects DNS for all pods.'
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']
