cause: nat-rule-skips-services
component: connectivity
title: 'A NAT rule bypasses the Service rules'
sentence: 'A rule on {node} ends NAT processing before the rules of kube-proxy'
object: {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: firewall}
why: >-
  Service addresses are therefore never translated. NAT exemptions for a VPN often include the Service range.
impact: Connections to the affected Services fail.
diagnosis: Test packets are lost, and a rule ends NAT processing before the kube-proxy rules.
proof: connectivity.drop-location[nat-skipped] exists and connectivity.drop-evidence[nat-skipped] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Remove the rule or exempt cluster traffic from it, also in the script or tool that adds it.'
sources: ['https://man7.org/linux/man-pages/man8/iptables-extensions.8.html']
