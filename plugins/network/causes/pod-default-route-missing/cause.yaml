cause: pod-default-route-missing
component: connectivity
title: 'A pod has no default route'
sentence: 'On {node}, the network namespace of {connectivity.drop-location} has no default route'
object: {route: default, in: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', expected: present, component: cni}
why: >-
  The pod can reach only its own subnet. The CNI plugin adds routes only when the pod is created.
impact: The affected pod loses some or all network connectivity.
diagnosis: Test packets are lost, and the pod has no default route.
proof: connectivity.drop-location[pod-default-route] exists and connectivity.drop-evidence[pod-default-route] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Recreate the pod, so that the CNI plugin sets up its network again.'
    command: 'kubectl delete pod -A --field-selector status.podIP={connectivity.drop-pod}'
    risk: 'The pod is unavailable until its controller replaces it.'
  - text: 'If new pods lack it too, check the routes and isDefaultGateway in the CNI configuration.'
  - text: 'If the fault returns, check the containers of the pod that have NET_ADMIN.'
sources: ['https://man7.org/linux/man-pages/man8/ip-route.8.html']
