cause: overlay-port-in-use
component: network
title: 'Another process uses the VXLAN port'
sentence: 'The overlay interface on {node} cannot come up: process {network.overlay-port-holder} is using the VXLAN port'
object: {program: '{network.overlay-port-holder}'}
messages:
  - 'Failed to set tunnel device up error=address already in use'
why: 'The kernel binds the UDP port when a VXLAN interface comes up, and cannot share it with a process.'
impact: 'Pods on the node cannot reach other nodes.'
diagnosis: 'The overlay interface is down, and a process has a socket on its UDP port.'
proof:
  any:
    - network.overlay-port-holder[4789] exists and network.link-up[vxlan.calico] is down
    - network.overlay-port-holder[8472] exists and (network.link-up[flannel.*] is down or network.link-up[cilium_vxlan] is down)
prior: 0.4
explains: [network.overlay-links, connectivity, calico-node]
decidedBy: [network.listeners]
steps:
  - text: 'Find the process. If it is systemd, the port belongs to a socket unit.'
    command: ss -lunp 'sport = :4789 or sport = :8472'
  - text: 'Stop that service, or move it to another port.'
sources: ['https://docs.kernel.org/networking/vxlan.html']

facts:
  network.overlay-port-holder:
    type: text
    from: [network.listeners]
    pattern: '^udp +UNCONN +\d+ +\d+ +\S*:(?P<subject>4789|8472) .*users:\(\("(?P<value>[\w.-]+)"'
