cause: firewall-blocks-bgp-179
component: firewall
title: 'BGP port 179 is blocked'
sentence: 'A firewall rule on {node} blocks BGP on TCP port 179'
object:
  - {if: 'firewall.blocks[179] exists', rule: '{firewall.blocks}'}
  - {rule: 179/tcp}
why: >-
  BIRD exchanges pod routes over TCP 179. Without a session, calico-node is not Ready, and pools without VXLAN have no
  routes between nodes.
impact: Routes are not updated, so new pods may be unreachable.
diagnosis: The firewall blocks TCP 179, and a BGP peer cannot reach the node.
proof:
  all:
    - firewall.blocks[179] exists
    - given calico.process[bird] is running
    - calico.address same as calico.peer-unreachable of another node
supports:
  - strong: seen cni.calico.bgp-down and (firewall.blocks[179] exists or seen cni.calico.bgp-filtered)
explains: [bird]
prior: 0.3
decidedBy: [firewall.rules]
steps:
  - text: 'Open 179/tcp between the nodes, using the tool that manages the firewall rules.'
    command: ufw allow proto tcp from {your.node_address} to any port 179
    risk: Repeat it for each source. Without one, the ports are open to everyone
sources:
  - https://docs.tigera.io/calico/latest/getting-started/kubernetes/requirements

signatures:
  cni.calico.bgp-filtered:
    component: cni
    title: 'BGP port 179 is blocked'
    in: ['*']
    pattern: '^179/tcp +filtered|\[UFW BLOCK\].* DPT=179 '
