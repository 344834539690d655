cause: vxlan-source-wrong
component: connectivity
title: 'A VXLAN device is bound to the wrong address or interface'
sentence: '{connectivity.drop-location} on {node} sends from an address or interface that cannot reach the other nodes'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: network}
why: >-
  The device keeps the source address and the parent interface that it was created with.
impact: Traffic between pods on different nodes fails.
diagnosis: Test packets are lost, and the VXLAN device has the wrong source address or parent interface.
proof: connectivity.drop-location[tunnel-source] exists and connectivity.drop-evidence[tunnel-source] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Correct the node address or interface in the CNI configuration.'
  - text: 'Restart the CNI agent pod on {node}, so that it recreates its routes and tunnel entries.'
    command: kubectl delete pod -A --field-selector spec.nodeName={node} -l 'k8s-app in (calico-node,canal,cilium,flannel,kube-router)'
    risk: 'Pod traffic on the node can be interrupted briefly.'
sources: ['https://docs.kernel.org/networking/vxlan.html']
