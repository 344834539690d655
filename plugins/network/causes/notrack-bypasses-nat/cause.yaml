cause: notrack-bypasses-nat
component: connectivity
title: 'A NOTRACK rule prevents address translation'
sentence: 'A rule on {node} exempts traffic that needs NAT from connection tracking'
object: {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: firewall}
why: >-
  Untracked packets skip NAT, on which Services depend. A removed node-local DNS cache can leave such rules behind.
impact: Connections to the affected Services fail.
diagnosis: Test packets are lost, and a rule exempts them from connection tracking.
proof: connectivity.drop-location[notrack] exists and connectivity.drop-evidence[notrack] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Remove the rule or exempt cluster traffic from it, also in the script or tool that adds it.'
sources: ['https://man7.org/linux/man-pages/man8/iptables-extensions.8.html']
