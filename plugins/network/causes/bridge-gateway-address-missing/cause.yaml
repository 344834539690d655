cause: bridge-gateway-address-missing
component: connectivity
title: 'The pod gateway address is missing from the bridge'
sentence: 'The bridge {connectivity.drop-location} on {node} lacks the gateway address of its pods: {connectivity.drop-evidence}'
object: {link: '{connectivity.drop-location}', expected: '{connectivity.drop-evidence}', component: cni}
why: >-
  Pods send everything beyond their subnet to this address, and nothing answers for it.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and the bridge lacks the pod gateway address.
proof: connectivity.drop-location[gateway-address] exists and connectivity.drop-evidence[gateway-address] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Add the address to the bridge, with the prefix length of the pod subnet.'
sources: ['https://man7.org/linux/man-pages/man8/ip-address.8.html']
