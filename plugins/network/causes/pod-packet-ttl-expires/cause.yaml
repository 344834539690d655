cause: pod-packet-ttl-expires
component: connectivity
title: 'The TTL of pod packets expires in the cluster'
sentence: 'A setting on {node} gives packets a TTL that is too low'
object:
  - {if: 'connectivity.drop-location[ttl] matches "^pod "', setting: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: cni}
  - {if: 'connectivity.drop-location[ttl] contains sysctl', setting: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: network}
  - {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: firewall}
why: >-
  Each node on the path lowers the TTL by one and drops the packet at zero.
impact: Pod connections that use the affected path fail.
diagnosis: Test packets are lost, and their TTL is too low for the path.
proof: connectivity.drop-location[ttl] exists and connectivity.drop-evidence[ttl] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Remove the rule, or restore the default TTL of 64.'
sources: ['https://docs.kernel.org/networking/ip-sysctl.html']
