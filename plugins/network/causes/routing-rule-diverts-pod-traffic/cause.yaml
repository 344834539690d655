cause: routing-rule-diverts-pod-traffic
component: connectivity
title: 'A policy routing rule diverts pod traffic'
sentence: 'A routing rule on {node} diverts or discards cluster traffic to {connectivity.drop-location}'
object: {route: '{connectivity.drop-evidence}', component: network}
why: >-
  The rule applies before the main table, which has the routes of the CNI plugin.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and a routing rule matches them before the main table.
proof: connectivity.drop-location[routing-rule] exists and connectivity.drop-evidence[routing-rule] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Remove the rule or exempt cluster traffic from it, also in the script or tool that adds it.'
sources: ['https://man7.org/linux/man-pages/man8/ip-rule.8.html']
