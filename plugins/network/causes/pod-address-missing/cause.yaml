cause: pod-address-missing
component: connectivity
title: 'A running pod has no IP address'
sentence: 'The pod {connectivity.no-address} on {node} has no IP address: the address of eth0, or the veth pair, is missing'
object: {apiObject: 'Pod {connectivity.no-address}', component: cni}
why: >-
  The CNI plugin sets up the interface only when the pod is created. The API still shows the address that it assigned.
impact: The affected pod loses some or all network connectivity.
diagnosis: The pod's network namespace lacks its IP address.
proof: connectivity.no-address exists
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
  connectivity.no-address:
    type: text
    from: [connectivity.endpoints]
    pattern: '^no-address (?P<value>\S+)'
