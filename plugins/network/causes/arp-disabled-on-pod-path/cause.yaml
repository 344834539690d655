cause: arp-disabled-on-pod-path
component: connectivity
title: 'ARP is disabled on an interface that carries pod traffic'
sentence: '{connectivity.drop-location} on {node} does not answer ARP requests: {connectivity.drop-evidence}'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: network}
why: >-
  The MAC address of the next hop stays unresolved, so no packet is sent to it.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and a setting on their path prevents ARP resolution.
proof: connectivity.drop-location[arp] exists and connectivity.drop-evidence[arp] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Revert this setting, also in /etc/sysctl.d or the network manager.'
sources: ['https://docs.kernel.org/networking/ip-sysctl.html']
