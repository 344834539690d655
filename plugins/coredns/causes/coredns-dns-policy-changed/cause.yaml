cause: coredns-dns-policy-changed
component: coredns
scope: cluster
title: 'The dnsPolicy of CoreDNS is not Default, so it does not use the resolvers of its node'
sentence: 'CoreDNS cannot resolve external names, because its Deployment no longer has dnsPolicy: Default'
object: {apiField: spec.template.spec.dnsPolicy, in: Deployment kube-system/coredns, expected: Default}
why: 'The dnsPolicy sets the /etc/resolv.conf that CoreDNS forwards to. With ClusterFirst, it names CoreDNS itself.'
impact: Pods cannot resolve external names.
diagnosis: 'The dnsPolicy was changed, and CoreDNS fails queries that its node resolves.'
supports:
  - strong:
      all:
        - coredns.dns-policy-removed exists on any node and coredns.forward is /etc/resolv.conf on any node
        - check connectivity.upstream is failed and not connectivity.drop exists
explains: [connectivity.upstream, coredns.upstream]
decidedBy: [coredns.log]
steps:
  - text: 'Set dnsPolicy: Default in the pod template.'
    command: 'kubectl -n kube-system edit deployment coredns'
    risk: 'Affects DNS for all pods.'
sources: ['https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/#pod-s-dns-policy']
