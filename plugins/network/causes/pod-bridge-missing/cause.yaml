cause: pod-bridge-missing
component: connectivity
title: 'The pod bridge is missing'
sentence: 'The pod bridge on {node} is missing: no interface has the gateway address {connectivity.drop-evidence}'
object: {link: '{connectivity.drop-location}', actual: nomaster, component: cni}
why: 'The CNI plugin creates the bridge with the next pod, but does not attach the pods that are already running.'
impact: The pods of the node lose all network connectivity.
diagnosis: Test packets are lost, and the node has neither the bridge nor the gateway of a pod.
proof: connectivity.drop-location[bridge-missing] exists and connectivity.drop-evidence[bridge-missing] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Recreate all pods on {node} that do not use the host network.'
    command: 'kubectl -n {your.namespace} delete pod {your.pod}'
    risk: 'The pod is unavailable until its controller replaces it.'
sources: ['https://www.cni.dev/plugins/current/main/bridge/']
