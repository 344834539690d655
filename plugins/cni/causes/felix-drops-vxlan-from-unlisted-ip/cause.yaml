cause: felix-drops-vxlan-from-unlisted-ip
component: firewall
title: Calico drops VXLAN packets from unknown hosts
sentence: A Calico rule on {node} drops VXLAN packets whose source is not a known node IP address
object: {rule: Drop VXLAN packets from non-allowed hosts, in: filter cali-INPUT}
messages:
  - 'VXLAN packets from non-allowed hosts'
why: >-
  Felix accepts UDP 4789 only from known node IP addresses. Traffic that a node sends from another address, or from
  another VXLAN on the same port, is silently dropped.
impact: >-
  Cross-node pod traffic times out if it is sent from an address that Calico does not know. Other VXLAN traffic from
  unknown hosts on the same port is also dropped.
diagnosis: The cali-INPUT rule that drops VXLAN packets from non-allowed hosts has a nonzero packet counter.
supports:
  - strong: seen firewall.calico.vxlan-dropped
  - moderate: seen firewall.calico.vxlan-dropped-often
  - moderate: seen firewall.calico.vxlan-rule
contradicts:
  - moderate: cni.program-count exists and not seen firewall.calico.vxlan-dropped
# The counter may be old. The network tests show whether it grows.
excludedBy:
  all:
    - connectivity.passed[node-to-node] exists
    - connectivity.passed[pod-to-pod] exists or connectivity.passed[tunnel] exists or connectivity.located exists on any node
    - not connectivity.drop-evidence contains "VXLAN packets from non-"
prior: 0.2
explains: [cni]
decidedBy: [firewall.rules]
steps:
  - text: Check whether the cali-INPUT drop counter is increasing and which sources are allowed.
    command: iptables -vnL cali-INPUT | grep VXLAN; ipset list cali40all-vxlan-net
  - text: >-
      Set each node's IP to the address it actually sends packets from (IP_AUTODETECTION_METHOD, --node-ip), or move the
      other VXLAN network to a different port.
    command: calicoctl get nodes -o wide
    risk: calico-node restarts
sources:
  - https://github.com/projectcalico/calico/blob/master/felix/rules/static.go
  - https://docs.tigera.io/calico/latest/reference/resources/felixconfig

signatures:
  firewall.calico.vxlan-dropped:
    component: firewall
    health: degraded
    title: Calico dropped VXLAN packets from unknown hosts
    in: [firewall.rules, cni.agent-log]
    pattern:
      - '^\[[1-9]\d*:\d+\] -A cali-INPUT .*VXLAN packets from non-(?:allowed|whitelisted) hosts'
      - '^\s*[1-9]\d*[KMG]?\s+\d+[KMG]?\s+DROP\s.*VXLAN packets from non-(?:allowed|whitelisted) hosts'
      - 'packets [1-9]\d* bytes \d+ .*VXLAN packets from non-(?:allowed|whitelisted)'
      - 'VXLAN packets from non-(?:allowed|whitelisted) hosts.*packets [1-9]\d* bytes'

  firewall.calico.vxlan-dropped-often:
    component: firewall
    health: degraded
    title: Calico drops many VXLAN packets
    in: [firewall.rules, cni.agent-log]
    pattern: ^\[[1-9]\d{2,}:\d+\] -A cali-INPUT .*VXLAN packets from non-(?:allowed|whitelisted) hosts|^\s*[1-9](?:\d{2,}|\d*[KMG])\s+\d+[KMG]?\s+DROP\s.*VXLAN packets from non-(?:allowed|whitelisted) hosts

  firewall.calico.vxlan-rule:
    component: firewall
    health: healthy
    title: Calico has a drop rule for VXLAN from unknown hosts
    in: [firewall.rules, cni.agent-log]
    pattern: (?:Drop|DROP|drop).{0,20}VXLAN packets from non-(?:allowed|whitelisted) hosts|cali-INPUT.{0,160}dports? (?:4789|8472).{0,80}DROP|cali40all-vxlan-net|all-vxlan-net
