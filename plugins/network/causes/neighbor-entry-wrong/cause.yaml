cause: neighbor-entry-wrong
component: connectivity
title: 'A neighbor (ARP) entry has the wrong MAC address'
sentence: 'A neighbor entry of {connectivity.drop-location} on {node} has the wrong MAC address'
object: {route: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: network}
why: >-
  Frames go to an address that the next hop does not have. The kernel never updates a permanent entry.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and the neighbor entry for the next hop has the wrong MAC address.
proof: connectivity.drop-location[neighbor] exists and connectivity.drop-evidence[neighbor] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Delete the entry with ip neighbor del, and remove it from the configuration that adds it.'
sources: ['https://man7.org/linux/man-pages/man8/ip-neighbour.8.html']
