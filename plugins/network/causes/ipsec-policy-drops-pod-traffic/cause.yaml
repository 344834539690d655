cause: ipsec-policy-drops-pod-traffic
component: connectivity
title: 'An IPsec (xfrm) policy drops pod traffic'
sentence: 'An IPsec policy on {node} drops cluster traffic'
object: {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: firewall}
why: >-
  The policy blocks the packets or requires encryption for them, and the xfrm error counters grew while they were sent.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and an IPsec policy matches them while xfrm error counters grow.
proof: connectivity.drop-location[ipsec] exists and connectivity.drop-evidence[ipsec] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Restore the IPsec connection, or delete the policy if it is no longer needed.'
sources: ['https://man7.org/linux/man-pages/man8/ip-xfrm.8.html']
