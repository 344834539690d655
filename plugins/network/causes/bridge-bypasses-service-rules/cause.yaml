cause: bridge-bypasses-service-rules
component: connectivity
title: 'Bridged replies bypass the Service rules'
sentence: 'Replies between pods on {connectivity.drop-location} on {node} bypass the Service rules: {connectivity.drop-evidence}'
object:
  - if: 'connectivity.drop-evidence[bridge-netfilter] contains "bridge-nf-call-iptables = 0"'
    sysctl: net.bridge.bridge-nf-call-iptables
    actual: '0'
    expected: '1'
    component: network
  - {link: '{connectivity.drop-location}', actual: '{connectivity.drop-evidence}', component: network}
why: >-
  Without br_netfilter, a reply from a backend on the same bridge keeps the pod address, and the client discards it.
impact: Connections to the affected Services fail.
diagnosis: Test packets are lost, and bridged traffic bypasses netfilter.
proof: connectivity.drop-location[bridge-netfilter] exists and connectivity.drop-evidence[bridge-netfilter] exists
# Reported as br-netfilter-or-ip-forward-off.
excludedBy: host.sysctl[net.bridge.bridge-nf-call-iptables] is 0 and cni.plugin-types matches "^(bridge|flannel)$"
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
repair:
  changes:
    - {module: br_netfilter, to: present}
    - {sysctl: net.bridge.bridge-nf-call-iptables, to: '1'}
steps:
  - text: 'Load br_netfilter and set this sysctl to 1, also in /etc/modules-load.d and /etc/sysctl.d.'
sources: ['https://docs.kernel.org/networking/ip-sysctl.html']
