cause: forward-chain-drops-pod-traffic
component: firewall
title: FORWARD chain drops pod traffic
sentence: 'Forwarded packets are dropped on {node}, and no rule allows pod traffic'
object:
  - {rule: '{firewall.forward-drops}', in: filter FORWARD}
  - {rule: FORWARD, in: filter}
messages:
  - 'dial tcp 10.96.0.1:443: i/o timeout'
  - 'connection timed out; no servers could be reached'
why: >-
  Docker 1.13 and later, ufw and firewalld set FORWARD to DROP. Same-node pod traffic still works, but cross-node and
  Service traffic fails even though ip_forward is 1.
impact: Pods cannot reach Services or pods on other nodes, and DNS lookups time out. Nodes stay Ready.
diagnosis: >-
  ip_forward is 1, but the FORWARD chain drops packets with no exception for pods. In addition, logs show recent Service
  or DNS failures, or the node uses a basic CNI plugin such as bridge, ptp or flannel.
proof:
  all:
    - firewall.forward-drops exists
    - host.sysctl[net.ipv4.ip_forward] is 1
    - any:
        - seen firewall.log.service-timeout within 10 minutes
        - seen firewall.log.dns-timeout within 10 minutes
        - seen firewall.log.service-rejected within 10 minutes
        - cni.plugin-types matches "^(bridge|ptp|flannel)$"
supports:
  - strong: seen firewall.log.forward-drop
  - moderate: seen firewall.log.forward-reject
  - moderate: seen firewall.log.forward-policy-named
  - hint: seen firewall.log.forward-range-rule
  - moderate: firewall.forward-drops exists
  - strong: firewall.forwards-pods is false and seen request-from-pod-failed
  - hint:
      all:
        - seen firewall.log.forward-drop or seen firewall.log.forward-reject
        - seen firewall.log.service-timeout or seen firewall.log.dns-timeout
contradicts:
  - strong: host.sysctl[net.ipv4.ip_forward] is 0
  - moderate: seen firewall.log.forward-accepted
  - {if: every firewall.forwards-pods is true and seen request-from-pod-failed, weight: 4}
# The network tests have found another reason.
excludedBy:
  all:
    - connectivity.located is not policy on any node
    - not (connectivity.drop-evidence[firewall] is "-P FORWARD DROP" and connectivity.drop-location[firewall] contains "iptables filter FORWARD")
prior: 0.25
explains: [cni, kube-proxy]
decidedBy: [firewall.rules, host.kernel-settings]
steps:
  - text: Check the FORWARD policy, its counters and the pod CIDR.
    command: iptables -L FORWARD -v -n | head -20; grep -h cluster-cidr {path.manifests}/kube-controller-manager.yaml
  - text: Allow forwarding from the pod CIDR, after the chains that enforce NetworkPolicies and before a final REJECT rule.
    command: iptables -A FORWARD -s 10.244.0.0/16 -j ACCEPT
    risk: 'Use your cluster''s pod CIDR. The rule lasts until reboot. To roll back: rerun the command with -D instead of -A'
  - text: 'Persist the rules in the tool that sets the FORWARD policy: ufw, firewalld or Docker (which sets DROP at startup).'
    command: |-
      if systemctl -q is-active firewalld; then firewall-cmd --permanent --zone=trusted --add-source=10.244.0.0/16 && firewall-cmd --reload
      else ufw route allow from 10.244.0.0/16; fi
    risk: 'Allows all traffic from pods. To roll back: use "ufw route delete" or "firewall-cmd --remove-source"'
  - text: 'Find the CNI pod of the node and delete it (most plugins add their own FORWARD rules), then test DNS from a pod.'
    command: kubectl --kubeconfig {path.admin-kubeconfig} -n kube-system get pods -o wide --field-selector spec.nodeName={node}
sources:
  - https://docs.docker.com/engine/network/packet-filtering-firewalls/
  - https://github.com/kubernetes/kubernetes/issues/40182

signatures:
  firewall.log.forward-accepted:
    component: firewall
    health: degraded
    title: The CNI plugin has its own forwarding chain
    in: ['*']
    pattern: \bcali-FORWARD\b|\bFLANNEL-FWD\b|\bCILIUM_FORWARD\b|KUBE-ROUTER-FORWARD|WEAVE-NPC|ANTREA-FORWARD

  firewall.log.forward-drop:
    component: firewall
    health: degraded
    title: Forwarded packets are dropped by default
    in: ['*']
    pattern: '-P FORWARD DROP|^\s*:FORWARD DROP \[|Chain FORWARD \(policy DROP|hook forward priority [^;]*; policy drop|Default: [^\n]*(?:deny|reject|disabled) \(routed\)'

  firewall.log.forward-policy-named:
    component: firewall
    health: degraded
    title: Packet forwarding was allowed manually
    in: [host.units]
    pattern: iptables -P FORWARD ACCEPT|-I FORWARD [^\n]*-j ACCEPT|(?:ufw route allow|ufw default allow routed)

  firewall.log.forward-range-rule:
    component: firewall
    health: degraded
    title: A firewall rule allows packet forwarding for an IP range
    in: ['*']
    pattern: -[AI] FORWARD -[sd] (?:10|172|192)\.\S+ -j ACCEPT

  firewall.log.forward-reject:
    component: firewall
    health: degraded
    title: Forwarded packets are rejected
    in: ['*']
    pattern:
      - '-A (?:FORWARD|FWDI_\w+|FWDO_\w+|ufw-reject-forward|RH-Firewall-1-INPUT)\b[^\n]*-j (?:REJECT|DROP)'
      - '\[UFW BLOCK\] IN=(?:cali|cni|flannel|vxlan|lxc|tunl|docker|eth|en)\S* OUT=\S+'
      - '(?:FINAL_REJECT|filter_FWD_public|filter_FORWARD)[^\n]*(?:IN=\S+ OUT=\S+|reject)'
      - 'From \S+ icmp_seq=\d+ (?:Packet filtered|Destination Host Prohibited|Destination Port Unreachable)'
