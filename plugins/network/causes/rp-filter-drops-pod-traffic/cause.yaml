cause: rp-filter-drops-pod-traffic
component: connectivity
title: 'Reverse path filtering (rp_filter) drops pod traffic'
sentence: 'rp_filter on {node} drops pod traffic that arrives on {connectivity.drop-location}'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: network}
why: >-
  The IPReversePathFilter counter grew with the test packets: they arrive on an interface that the node would not use
  for the reply.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and the IPReversePathFilter counter grows.
proof:
  all:
    - connectivity.drop[reverse-path] exists
    - connectivity.drop-evidence[reverse-path] exists
    - connectivity.drop-location[reverse-path] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Correct the routes so that both directions use the same interface.'
sources: ['https://docs.kernel.org/networking/ip-sysctl.html']
