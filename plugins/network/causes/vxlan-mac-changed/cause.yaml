cause: vxlan-mac-changed
component: connectivity
title: 'The MAC address of a VXLAN device has changed'
sentence: 'The MAC address of {connectivity.drop-location} on {node} is not the one that the other nodes have recorded'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: network}
why: >-
  The device discards frames for its former address. systemd-udevd can replace the address after the device is created.
impact: Traffic between pods on different nodes fails.
diagnosis: Test packets are lost, and the VXLAN device's MAC address differs from the one its peers use.
proof: connectivity.drop-location[tunnel-mac] exists and connectivity.drop-evidence[tunnel-mac] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Restore the recorded address, and set MACAddressPolicy=none for the device in a systemd .link file.'
  - text: 'Restart the CNI agent pod on {node}, so that it recreates its routes and tunnel entries.'
    command: kubectl delete pod -A --field-selector spec.nodeName={node} -l 'k8s-app in (calico-node,canal,cilium,flannel,kube-router)'
    risk: 'Pod traffic on the node can be interrupted briefly.'
sources: ['https://docs.kernel.org/networking/vxlan.html']
