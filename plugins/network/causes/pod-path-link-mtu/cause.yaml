cause: pod-path-link-mtu
component: connectivity
title: 'An MTU on the node is too small for full-size pod packets'
sentence: 'The MTU of {connectivity.drop-location} on {node} is too small for full-size pod packets'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: network}
why: >-
  Full-size packets do not fit. Unless path MTU discovery compensates, connections hang on large responses.
  A pod keeps the MTU it was created with.
impact: Large transfers between pods hang.
diagnosis: Only large test packets are lost, and an MTU on their path is too small.
proof: connectivity.drop-location[link-mtu] exists and connectivity.drop-evidence[link-mtu] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Raise this MTU, or lower the CNI MTU and recreate the pods.'
sources: ['https://man7.org/linux/man-pages/man8/ip-link.8.html']
