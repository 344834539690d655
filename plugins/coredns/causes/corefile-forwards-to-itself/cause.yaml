cause: corefile-forwards-to-itself
component: coredns
title: The Corefile forwards queries to CoreDNS itself
sentence: 'CoreDNS exits with a forwarding loop because the Corefile has "forward . {coredns.forward}"'
object: {apiField: data.Corefile, in: ConfigMap kube-system/coredns, actual: 'forward . {coredns.forward}'}
why: A loopback address in a pod is the pod itself, not the resolver of its node.
impact: Affected pods cannot resolve names through cluster DNS.
diagnosis: The Corefile forwards to a loopback address, and CoreDNS reports a loop.
scope: cluster
proof: coredns.forward matches "^127\.[\d.]+$" and seen coredns.log.loop
prior: 0.4
decidedBy: [coredns.log]
steps:
  - text: Forward to /etc/resolv.conf or to the upstream DNS servers.
    command: 'kubectl -n kube-system edit configmap coredns'
    risk: 'Affects DNS for all pods.'
sources: ['https://coredns.io/plugins/loop/#troubleshooting']
