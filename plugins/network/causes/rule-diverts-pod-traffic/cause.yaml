cause: rule-diverts-pod-traffic
component: connectivity
title: 'A netfilter rule diverts or alters pod traffic'
sentence: 'A rule on {node} diverts or alters cluster traffic, which is then dropped'
object: {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: firewall}
why: >-
  The rule changes the packets, or passes them to a queue, a proxy or another interface. No test packet that it applies
  to arrived.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and a rule changes or diverts them.
proof: connectivity.drop-location[diverted] exists and connectivity.drop-evidence[diverted] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Remove the rule or exempt cluster traffic from it, also in the script or tool that adds it.'
sources: ['https://man7.org/linux/man-pages/man8/iptables-extensions.8.html']
