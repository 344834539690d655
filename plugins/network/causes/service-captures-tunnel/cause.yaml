cause: service-captures-tunnel
component: connectivity
scope: cluster
title: 'A Service captures the VXLAN port of a node'
sentence: 'A Service captures the VXLAN port of a node'
object: {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: kube-proxy}
why: 'kube-proxy rejects or redirects all packets for the external address and port of a Service, including those of the pod network tunnel.'
impact: Traffic between pods on different nodes fails.
diagnosis: Test packets are lost, and their VXLAN packets match the rule of a Service.
proof: connectivity.drop-location[tunnel-captured] exists and connectivity.drop-evidence[tunnel-captured] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Change the port of the Service that the rule names, or remove the node address from its externalIPs or load balancer pool.'
sources: ['https://kubernetes.io/docs/concepts/services-networking/service/#external-ips']
