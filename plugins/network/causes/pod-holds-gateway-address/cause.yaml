cause: pod-holds-gateway-address
component: connectivity
title: 'A pod has the IP address of its own gateway'
sentence: 'A pod on {node} holds {connectivity.gateway}, the gateway address of the pod bridge'
object: {resource: 'IP {connectivity.gateway}', component: cni}
why: 'The pod and the bridge both answer ARP requests for that address, so connections fail intermittently.'
impact: The affected pod loses some or all network connectivity.
diagnosis: The same address is assigned to the bridge and to eth0 of a pod.
proof: connectivity.gateway same as connectivity.pod-address[*]
excludedBy: connectivity.drop[duplicate-address] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.endpoints]
steps:
  - text: 'Recreate the pod, so that the CNI plugin sets up its network again.'
    command: 'kubectl -n {your.namespace} delete pod {your.pod}'
    risk: 'The pod is unavailable until its controller replaces it.'
  - text: 'If the fault returns, check the containers of the pod that have NET_ADMIN.'
sources: ['https://man7.org/linux/man-pages/man8/ip-address.8.html']

facts:
  connectivity.gateway: {type: text, from: [connectivity.endpoints], pattern: '^address (?P<value>[\d.]+) (?:cni0|cbr0|kube-bridge)$'}
  connectivity.pod-address: {type: text, from: [connectivity.endpoints], pattern: '^pod (?P<subject>(?P<value>[\d.]+)) '}
