cause: nat-rule-misdirects-traffic
component: connectivity
title: 'A NAT rule misdirects cluster traffic'
sentence: 'A NAT rule on {node} rewrites cluster traffic to the wrong address or port'
object: {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: firewall}
why: >-
  The rule does not belong to kube-proxy. It applies to the test packets that were lost, and to none that passed.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and a NAT rule that kube-proxy does not own matches them.
proof: connectivity.drop-location[nat] exists and connectivity.drop-evidence[nat] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Remove the rule or exempt cluster traffic from it, also in the script or tool that adds it.'
sources: ['https://man7.org/linux/man-pages/man8/iptables-extensions.8.html']
