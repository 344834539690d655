cause: overlay-mtu-too-large
component: cni
title: Pod network MTU is too large for the underlying network
sentence: Tunnel packets on {node} exceed the underlying interface MTU by {cni.overlay-excess} bytes
object:
  - {if: 'cni.overlay-excess at least 1 and not cni.overlay-excess[pods] exists', link: '{subject}'}
  - {resource: MTU}
messages:
  - 'net/http: TLS handshake timeout'
  - 'ping: local error: message too long, mtu='
  - 'unreachable - need to frag'
why: >-
  Encapsulation adds 20 (IPIP) to 80 (WireGuard) bytes; VXLAN adds 50. Full-size packets then exceed the MTU and are
  silently lost if the ICMP errors are filtered: ping and small responses work, but TLS handshakes and large responses
  hang.
impact: TLS handshakes and large responses hang between pods on different nodes, while ping and small requests work.
diagnosis: The tunnel MTU plus the encapsulation overhead exceeds the MTU of the underlying interface.
proof: cni.overlay-excess at least 1
supports:
  - strong: seen cni.text.overlay-above-wireguard and seen cni.text.wireguard-below
  - moderate: seen cni.mtu.fragmentation-needed
  - hint: seen cni.mtu.fragmentation-needed and (seen cni.text.df-ping or seen cni.text.mtu)
  - moderate:
      all:
        - seen cni.text.overlay-1500
        - seen cni.text.mtu or seen cni.text.small-underlay or seen cni.net.handshake-stalls
  - moderate: seen cni.text.small-underlay and seen cni.text.overlay-1500
  - strong: seen cni.net.handshake-stalls and seen cni.text.mtu
  - hint:
      all:
        - seen cni.text.mtu
        - any:
            - seen cni.net.handshake-stalls
            - seen cni.mtu.fragmentation-needed
            - seen cni.text.overlay-1500
            - seen cni.text.small-underlay
  - hint: seen cni.net.handshake-stalls
  - strong: cni.overlay-excess at least 1
# Reported as pod-path-link-mtu, which names the interface.
excludedBy: connectivity.drop[link-mtu] exists on any node
prior: 0.2
decidedBy: [cni.state, network.addresses]
steps:
  - text: Measure the path MTU between nodes.
    command: ip -d link show | grep -E 'mtu|vxlan'; ping -M do -c 2 -s 1422 {your.other_node}
  - text: >-
      Lower the pod network MTU (interface MTU minus 50 for VXLAN, 20 for IPIP, 60 to 80 for WireGuard) and recreate the
      pods.
    command: kubectl patch installation default --type merge -p '{"spec":{"calicoNetwork":{"mtu":1400}}}'
    risk: Pods keep the old MTU until they are recreated
sources:
  - https://docs.tigera.io/calico/latest/networking/configuring/mtu
  - https://github.com/flannel-io/flannel/blob/master/Documentation/backends.md

signatures:
  cni.mtu.fragmentation-needed:
    component: network
    health: degraded
    title: Packets exceed the path MTU
    pattern: '(?i:need to frag|frag(?:mentation)? needed|frag needed and DF set|packet too big|needs to be fragmented but DF)|(?i:message too long), mtu[ =:]+(?P<mtu>\d+)|sendmsg: message too long|EMSGSIZE'

  cni.net.handshake-stalls:
    component: network
    health: degraded
    title: TLS handshakes stall
    pattern: 'net/http: TLS handshake timeout|TLS handshake, Client hello \(1\):\s*$|SSL connection timeout|unexpected EOF.{0,40}handshake'

  cni.text.df-ping:
    component: network
    health: healthy
    title: The pasted text mentions a packet size test
    pattern: ping\b.{0,60}-M (?:do|probe|want)|ping\b.{0,40}-s (?:1[2-9]|8|9)\d{2,3}\b|tracepath |--mtu

  cni.text.mtu:
    component: cni
    health: healthy
    title: The pasted text mentions MTU
    in: [cni.agent-log, cni.config]
    pattern: '(?i)\bmtu[ =:]+(?:1[0-4]\d\d|1500|89\d\d|9000)\b|veth_mtu|VXLANMTU|ipipMTU|"mtu": *\d+|FLANNEL_MTU'

  cni.text.overlay-1500:
    component: cni
    health: degraded
    title: Tunnel MTU equals the interface MTU
    in: [cni.agent-log, network.addresses, cni.state]
    pattern: \b(?:flannel\.1|flannel\S*|vxlan\.calico|tunl0|cali\w+|geneve\w*|weave|vethwe\S*|wg\w*|wireguard\.cali)\S*:? .{0,60}mtu 1500\b|FLANNEL_MTU=1500

  cni.text.overlay-above-wireguard:
    component: cni
    health: degraded
    title: Overlay MTU is above 1400
    in: [cni.agent-log, network.addresses, cni.state]
    pattern: \b(?:tunl0|vxlan\.calico|flannel\.\d+|cali[0-9a-f]{6,}|cilium_vxlan|weave)\S*:? .{0,60}\bmtu 1(?:4[1-9]\d|500)\b

  cni.text.small-underlay:
    component: cni
    health: healthy
    title: Interface MTU is below 1500
    in: [cni.agent-log, network.addresses]
    pattern: \b(?:eth|en[opsx]|ens|bond|wg|tun|ppp|ib|vmbr|br)\w*(?:@\S+)?:? .{0,80}mtu 1(?:[0-3]\d\d|4[0-9]\d)\b

  cni.text.wireguard-below:
    component: cni
    health: healthy
    title: Nodes are connected over a VPN with a lower MTU
    in: [cni.agent-log, network.addresses, cni.state]
    pattern: '\bwg\d+\S*:? .{0,60}\bmtu 1(?:[0-3]\d\d|4[0-2]\d)\b'
