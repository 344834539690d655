cause: vxlan-settings-differ
component: connectivity
title: 'Nodes use different VXLAN ports or VNIs'
sentence: 'The VXLAN port or VNI of {connectivity.drop-location} on {node} differs from that of another node'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: network}
why: >-
  A VXLAN device accepts only packets with its own UDP port and VNI.
impact: Traffic between pods on different nodes fails.
diagnosis: Test packets are lost, and the VXLAN port or VNI differs between nodes.
proof:
  all:
    - connectivity.drop[tunnel-mismatch] exists
    - connectivity.drop-evidence[tunnel-mismatch] exists
    - connectivity.drop-location[tunnel-mismatch] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Configure the same VXLAN port and VNI for the CNI plugin on all nodes.'
  - text: 'Restart the CNI agent pod on {node}, so that it recreates its routes and tunnel entries.'
    command: kubectl delete pod -A --field-selector spec.nodeName={node} -l 'k8s-app in (calico-node,canal,cilium,flannel,kube-router)'
    risk: 'Pod traffic on the node can be interrupted briefly.'
sources: ['https://docs.kernel.org/networking/vxlan.html']
