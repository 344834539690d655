cause: pod-address-outside-cidr
component: connectivity
title: 'Pods have addresses outside the pod CIDR'
sentence: 'The CNI plugin on {node} gave a pod the address {connectivity.drop-location}, which is outside the pod CIDR {connectivity.drop-evidence}'
why: 'The other nodes have routes only to the pod CIDR. A sample CNI configuration from the container runtime has a subnet of its own.'
impact: Traffic between pods on different nodes fails.
diagnosis: Test packets are lost, and the address of the pod is in no range that is routed to its node.
proof: connectivity.drop-location[pod-outside-range] exists and connectivity.drop-evidence[pod-outside-range] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: "Set the subnet in the CNI configuration to the node's podCIDR, or remove the unintended file. Then recreate the pods on the node."
    command: grep -r subnet {path.cni-config}
sources: ['https://www.cni.dev/plugins/current/ipam/host-local/']
