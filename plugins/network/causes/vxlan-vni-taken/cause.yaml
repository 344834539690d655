cause: vxlan-vni-taken
component: connectivity
title: Another VXLAN device uses the VNI and port of the pod network
sentence: '{connectivity.drop-location} cannot be created on {node}, because {connectivity.drop-evidence} uses its VNI and port'
object: {link: '{connectivity.drop-evidence}', component: network}
why: The kernel allows only one VXLAN device for each VNI and UDP port.
impact: Pods on the node have no connectivity to other nodes.
diagnosis: The tunnel device of the other nodes is missing, and a different device has its VNI and port.
proof: connectivity.drop-location[tunnel-taken] exists and connectivity.drop-evidence[tunnel-taken] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: Delete the other device if it is unused, or move it to another VNI.
sources: ['https://docs.kernel.org/networking/vxlan.html']
