cause: bridge-port-blocks-pod
component: connectivity
title: 'A bridge port setting blocks pod traffic'
sentence: 'The bridge port {connectivity.drop-location} on {node} does not pass pod traffic: {connectivity.drop-evidence}'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: cni}
why: >-
  A bridge delivers a frame only if the state, isolation, VLAN and FDB entries of its ports allow it.
impact: The affected pod loses some or all network connectivity.
diagnosis: Test packets are lost, and a bridge port setting blocks their path.
proof: connectivity.drop-location[bridge-port] exists and connectivity.drop-evidence[bridge-port] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Compare the port with those of working pods.'
    command: 'bridge -d link; bridge vlan; bridge fdb'
  - text: 'Revert this setting with the bridge command, and in the CNI configuration if it is set there.'
sources: ['https://man7.org/linux/man-pages/man8/bridge.8.html']
