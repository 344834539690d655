cause: dns-service-misconfigured
component: coredns
title: 'The DNS Service does not match the CoreDNS pods'
sentence: 'Service kube-system/kube-dns does not route to the DNS pods'
object:
  - {if: coredns.service-mistake contains "does not exist", apiObject: Service kube-system/kube-dns, actual: missing, expected: present}
  - {apiObject: Service kube-system/kube-dns, actual: '{coredns.service-mistake}'}
why: 'CoreDNS stays Ready, but receives no queries.'
impact: Affected pods cannot resolve names through cluster DNS.
diagnosis: The DNS Service spec has an error, and queries through it fail.
scope: cluster
proof: coredns.service-mistake exists and connectivity.failed[dns-service] exists
prior: 0.4
explains: [connectivity.dns]
decidedBy: [coredns.log]
steps:
  - text: 'Make the selector and ports of the Service match the CoreDNS pods.'
    command: 'kubectl -n kube-system edit service kube-dns'
    risk: 'Affects DNS for all pods.'
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/']
