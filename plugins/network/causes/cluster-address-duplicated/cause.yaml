cause: cluster-address-duplicated
component: connectivity
title: 'A duplicate IP address captures cluster traffic'
sentence: 'The address {connectivity.drop-evidence} is in use elsewhere in the cluster, but is also assigned to {connectivity.drop-location} on {node}'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: network}
why: >-
  The kernel keeps packets for a local address, and discards packets that arrive from it.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and their source or destination address is also assigned to a node.
proof: connectivity.drop-location[duplicate-address] exists and connectivity.drop-evidence[duplicate-address] exists
excludedBy: connectivity.drop-location[duplicate-address] contains "pod " and connectivity.duplicate-ip exists on any node
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Remove the address from this interface and from the configuration that assigns it.'
sources: ['https://man7.org/linux/man-pages/man8/ip-address.8.html']
