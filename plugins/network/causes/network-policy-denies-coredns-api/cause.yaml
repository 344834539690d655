cause: network-policy-denies-coredns-api
component: connectivity
scope: cluster
title: A NetworkPolicy cuts CoreDNS off from the API server
sentence: 'NetworkPolicy {connectivity.system-api-policy} denies the connection from CoreDNS to the API server'
object: {apiObject: 'NetworkPolicy {connectivity.system-api-policy}'}
why: CoreDNS reads Services from the API. An egress policy applies to the address of the API server, not to its Service IP.
impact: Some or all Service names do not resolve.
diagnosis: CoreDNS answers with errors, and a policy in kube-system denies the API test.
supports:
  - strong: connectivity.system-api-policy exists and connectivity.failed[dns-pod] contains bad-answer
explains: [connectivity, coredns]
decidedBy: [connectivity.results]
steps:
  - text: Allow egress to the addresses and port of the API servers.
    command: kubectl -n kube-system get networkpolicy -o yaml
sources: ['https://kubernetes.io/docs/concepts/services-networking/network-policies/']

facts:
  connectivity.system-api-policy:
    type: text
    from: [connectivity.results]
    pattern: '^denied api-service .*: policy .*?(?P<value>kube-system/\S+)'
