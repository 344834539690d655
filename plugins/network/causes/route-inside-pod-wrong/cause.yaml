cause: route-inside-pod-wrong
component: connectivity
title: 'A route inside a pod is wrong'
sentence: 'A route in {connectivity.drop-location} on {node} has a wrong gateway, prefix or type'
object: {route: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: cni}
why: >-
  The route discards the packets, or sends them to a next hop other than the node.
impact: The affected pod loses some or all network connectivity.
diagnosis: Test packets are lost, and a route inside the pod discards or misdirects them.
proof: connectivity.drop-location[pod-route] exists and connectivity.drop-evidence[pod-route] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Recreate the pod, so that the CNI plugin sets up its network again.'
    command: 'kubectl delete pod -A --field-selector status.podIP={connectivity.drop-pod}'
    risk: 'The pod is unavailable until its controller replaces it.'
  - text: 'If the fault returns, check the containers of the pod that have NET_ADMIN.'
sources: ['https://man7.org/linux/man-pages/man8/ip-route.8.html']
