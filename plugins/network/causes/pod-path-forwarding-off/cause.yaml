cause: pod-path-forwarding-off
component: connectivity
title: 'IP forwarding is off on an interface that carries pod traffic'
sentence: '{node} does not forward pod traffic: {connectivity.drop-evidence}'
object: {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: network}
why: >-
  The kernel forwards a packet only if forwarding is enabled on the interface that received it.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and forwarding is disabled on the receiving interface.
proof:
  all:
    - connectivity.drop[forwarding] exists
    - connectivity.drop-evidence[forwarding] exists
# Reported as br-netfilter-or-ip-forward-off.
excludedBy: host.sysctl[net.ipv4.ip_forward] is 0
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Set this sysctl to 1, and correct the file in /etc/sysctl.d or the network manager setting that turns it off.'
sources: ['https://docs.kernel.org/networking/ip-sysctl.html']
