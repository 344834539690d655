cause: firewall-rule-drops-test-traffic
component: connectivity
title: 'A firewall rule drops traffic between pods, Services or DNS servers'
sentence: 'A firewall rule on {node} drops cluster traffic'
object:
  - if: connectivity.drop-location[firewall] matches "^nftables \w+ firewalld "
    rule: '{connectivity.drop-evidence}'
    in: '{connectivity.drop-location}'
    component: firewall
    sentence: 'firewalld on {node} rejects cluster traffic ({connectivity.drop-location})'
  - {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: firewall}
why: >-
  The rule applies to the test packets that were lost. If it has a counter, the counter grew while they were sent.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and a blocking firewall rule on the node matches them.
proof:
  all:
    - connectivity.drop[firewall] exists
    - connectivity.drop-evidence[firewall] exists
    - connectivity.drop-location[firewall] exists
excludedBy:
  any:
    # Felix has not programmed the pod. That is a symptom, and the rule must stay.
    - connectivity.drop-location[firewall] matches "cali-(?:to|from)-wl-dispatch"
    # Reported as calico-host-policy-drops-traffic.
    - connectivity.host-chain same as connectivity.policy-chain[*]
    # Reported as forward-chain-drops-pod-traffic.
    - all:
        - connectivity.drop-evidence[firewall] is "-P FORWARD DROP" and connectivity.drop-location[firewall] contains "iptables filter FORWARD"
        - firewall.forward-drops exists and host.sysctl[net.ipv4.ip_forward] is 1 and cni.plugin-types matches "^(bridge|ptp|flannel)$"
prior: 0.3
explains: [connectivity, firewall.overlay]
decidedBy: [connectivity.results]
steps:
  - text: 'Allow the node and pod networks before the rule, in the tool that manages the firewall on {node}. Remove the rule only if nothing else needs it.'
sources: ['https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/']
