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
  - text: 'If the network between the nodes carries larger packets, raise this MTU, also in the network configuration of {node}.'
    command: ip link set dev {connectivity.small-link} mtu {connectivity.needed-mtu}
    risk: 'Packets that the network cannot carry are lost. To undo it, set the previous MTU.'
  - text: 'Otherwise lower the MTU in the CNI configuration, and recreate the pods.'
sources: ['https://man7.org/linux/man-pages/man8/ip-link.8.html']

facts:
  connectivity.small-link: {type: text, from: [connectivity.results], pattern: '^drop link-mtu [^|\n]+\| (?P<value>[\w.-]+) \| mtu '}
  connectivity.needed-mtu: {type: int, from: [connectivity.results], pattern: '^drop link-mtu .*\| mtu \d+ < (?:pod mtu )?(?P<value>\d+)(?:$| \()'}
