cause: pod-detached-from-bridge
component: connectivity
title: 'The veth interface of a pod is detached from the bridge'
sentence: 'The veth interface {connectivity.drop-location} on {node} is not attached to the bridge {connectivity.drop-evidence}'
object: {link: '{connectivity.drop-location}', expected: 'master {connectivity.drop-evidence}', component: cni}
why: >-
  The CNI plugin attaches the interface only when the pod is created. Without the bridge, the pod cannot reach its
  gateway.
impact: The affected pod loses some or all network connectivity.
diagnosis: Test packets are lost, and the pod's interface is not attached to the bridge.
proof: connectivity.drop-location[bridge-detached] exists and connectivity.drop-evidence[bridge-detached] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Recreate the pod, so that the CNI plugin sets up its network again.'
    command: 'kubectl -n {your.namespace} delete pod {your.pod}'
    risk: 'The pod is unavailable until its controller replaces it.'
sources: ['https://man7.org/linux/man-pages/man8/bridge.8.html']
