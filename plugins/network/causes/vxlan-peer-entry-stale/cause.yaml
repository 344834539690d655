cause: vxlan-peer-entry-stale
component: connectivity
title: 'A VXLAN neighbor or FDB entry is stale or missing'
sentence: '{connectivity.drop-location} on {node} has a stale or missing entry for another node'
object: {route: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: network}
why: >-
  A node needs the tunnel MAC address and the IP address of each peer. With a wrong entry, packets are lost without an
  error.
impact: Traffic between pods on different nodes fails.
diagnosis: Test packets are lost, and the VXLAN entry for the peer is missing or wrong.
proof:
  all:
    - connectivity.drop[tunnel-peer] exists
    - connectivity.drop-evidence[tunnel-peer] exists
    - connectivity.drop-location[tunnel-peer] exists
# The CNI agent maintains this state.
excludedBy:
  any:
    # The kernel flushes the neighbor entries of a device whose MAC address changes.
    - connectivity.drop[tunnel-mac] exists
    - connectivity.drop[tunnel-mac-shared] exists on any node
    - check cni.agent is failed or check calico.running is failed or check calico.felix is failed
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Restart the CNI agent pod on {node}, so that it recreates its routes and tunnel entries.'
    command: kubectl delete pod -A --field-selector spec.nodeName={node} -l 'k8s-app in (calico-node,canal,cilium,flannel,kube-router)'
    risk: 'Pod traffic on the node can be interrupted briefly.'
  - text: 'If the entry is still wrong, restart the agent on the other node, so that it publishes its current addresses.'
sources: ['https://docs.kernel.org/networking/vxlan.html']
