cause: overlay-port-blocked
component: firewall
title: Firewall blocks the overlay network UDP port (VXLAN)
sentence: 'The firewall on {node} blocks pod network UDP port {subject}'
object:
  - {rule: '{firewall.blocks}'}
  - {rule: '8472/udp, 4789/udp'}
messages:
  - 'connection timed out; no servers could be reached'
why: >-
  Cross-node pod traffic is encapsulated in UDP. Nodes stay Ready and pods keep running, but pods on this node receive
  nothing from other nodes: DNS fails and Services respond intermittently.
impact: >-
  Nodes stay Ready and pods stay Running, but cross-node pod traffic to this node is lost. DNS lookups fail and Services
  respond intermittently.
diagnosis: The node uses VXLAN on UDP port 8472 or 4789, and a firewall rule blocks that port.
proof:
  all:
    - any:
        - firewall.blocks[8472] exists and network.vxlan-socket[8472] exists
        - firewall.blocks[4789] exists and network.vxlan-socket[4789] exists
    - check firewall.overlay is failed
supports:
  - hint: seen cni.text.cross-node
  - strong:
      all:
        - seen request-from-pod-failed
        - any:
            - firewall.blocks[8472] exists and network.vxlan-socket[8472] exists
            - firewall.blocks[4789] exists and network.vxlan-socket[4789] exists
# The network tests have found where the packets are lost.
excludedBy: connectivity.located is not policy on any node
contradicts:
  # It may be the network of the nodes.
  - moderate: firewall.trusted-source exists and seen request-from-pod-failed
prior: 0.2
explains: [cni]
decidedBy: [firewall.rules, network.addresses]
steps:
  - text: >-
      Allow the UDP port from other nodes at the top of the INPUT chain, and persist this in the tool that created the
      blocking rule.
    command: iptables -I INPUT -p udp --dport {subject} -s {your.node_network} -j ACCEPT
    risk: 'Lasts until reboot. Never expose the port publicly: VXLAN has no authentication'
sources: [https://docs.k3s.io/installation/requirements#inbound-rules-for-k3s-nodes]

checks:
  firewall.overlay:
    component: firewall
    title: Firewall rules for the overlay port
    outcomes:
      # A rule can name the port and apply only to other sources.
      - if:
          all:
            - network.vxlan-socket exists
            - connectivity.passed[pod-to-pod] exists and connectivity.passed[pod-to-pod] exists on another node
            - connectivity.failed[pod-to-pod] does not exist and connectivity.failed[tunnel] does not exist
        healthy: 'Pods reach the tested pods'
      - if:
          all:
            - any:
                - firewall.blocks[8472] exists and network.vxlan-socket[8472] exists
                - firewall.blocks[4789] exists and network.vxlan-socket[4789] exists
            - network.vxlan-socket exists on another node
        failed: 'Pod traffic from other nodes is blocked: {firewall.blocks}'
      - {if: network.vxlan-socket exists, healthy: 'The overlay network port is open, or no other nodes were detected on the overlay'}
    otherwise: {unknown: 'No VXLAN detected'}

facts:
  network.vxlan-socket:
    type: text
    from: [network.listeners]
    pattern: '^(?P<value>udp) .* (?:0\.0\.0\.0|\*):(?P<subject>8472|4789) '
