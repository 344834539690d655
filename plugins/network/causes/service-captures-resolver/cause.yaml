cause: service-captures-resolver
component: connectivity
scope: cluster
title: 'A Service captures the address of the DNS resolver'
sentence: 'The resolver of the node is an external IP of Service {other.subject}, which does not answer'
object: {apiObject: 'Service {other.subject}', actual: '{other.connectivity.captured-resolver}'}
why: 'kube-proxy sends all traffic for an external IP to the pods of the Service, even if another machine has that address.'
impact: 'Nodes and pods cannot resolve external names.'
diagnosis: 'A Service has UDP port 53 on a nameserver address of the node, and upstream queries fail.'
# Never confirmed: the Service may be the intended resolver, with pods that fail for another reason.
supports:
  - strong: network.nameserver same as connectivity.captured-resolver[*] of any node and check connectivity.upstream is failed and not connectivity.passed[dns-upstream] exists
explains: [connectivity.upstream, coredns.upstream]
decidedBy: [connectivity.results]
steps:
  - text: 'Remove the address from externalIPs. If the Service is meant to be the resolver, check its pods.'
    command: kubectl get services -A
sources: ['https://kubernetes.io/docs/concepts/services-networking/service/#external-ips']
