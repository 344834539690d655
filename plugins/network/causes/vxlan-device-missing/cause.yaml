cause: vxlan-device-missing
component: connectivity
title: 'The VXLAN device is missing on a node'
sentence: '{node} has no {connectivity.drop-location} device, which other nodes use to reach its pods'
object: {link: '{connectivity.drop-location}', actual: missing, expected: present, from: '{connectivity.drop-evidence}', component: network}
why: >-
  Without the device, the node can neither send nor receive encapsulated pod traffic.
impact: Traffic between pods on different nodes fails.
diagnosis: Test packets are lost, and the node has no VXLAN device.
proof: connectivity.drop-location[tunnel-missing] exists and connectivity.drop-evidence[tunnel-missing] exists
# The CNI agent maintains this state.
excludedBy: check cni.agent is failed or check calico.running is failed or check calico.felix is failed
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Restart the CNI agent pod on {node}, so that it recreates its routes and tunnel entries.'
    command: kubectl delete pod -A --field-selector spec.nodeName={node} -l 'k8s-app in (calico-node,canal,cilium,flannel,kube-router)'
    risk: 'Pod traffic on the node can be interrupted briefly.'
sources: ['https://docs.kernel.org/networking/vxlan.html']
