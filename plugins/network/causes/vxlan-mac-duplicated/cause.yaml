cause: vxlan-mac-duplicated
component: connectivity
title: 'Several nodes have the same VXLAN MAC address'
sentence: 'Several nodes have the same MAC address on the VXLAN device {connectivity.drop-location}'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: network}
why: 'The FDB maps a MAC address to only one node. systemd derives the address from /etc/machine-id, which cloned machines share.'
impact: Traffic between pods on different nodes fails.
diagnosis: Test packets are lost, and the VXLAN devices of several nodes have one MAC address.
proof: connectivity.drop-location[tunnel-mac-shared] exists and connectivity.drop-evidence[tunnel-mac-shared] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Give each cloned node its own /etc/machine-id, and recreate its VXLAN device with a unique MAC address.'
sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.link.html']
