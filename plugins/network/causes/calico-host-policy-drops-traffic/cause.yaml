cause: calico-host-policy-drops-traffic
component: connectivity
title: 'A Calico host endpoint policy drops cluster traffic'
sentence: 'The policies of the Calico HostEndpoint on {node} do not allow cluster traffic'
object: {rule: '{connectivity.host-policies}', in: '{connectivity.drop-location}', component: firewall}
why: 'A HostEndpoint drops what its policies do not allow. With applyOnForward, this includes the traffic of pods.'
impact: Pod connections that use the affected path fail.
diagnosis: 'Test packets are dropped at the end of a tier in the chain of a host endpoint.'
proof: connectivity.host-chain same as connectivity.policy-chain[*] and connectivity.drop-location[firewall] exists
prior: 0.4
explains: [connectivity, firewall.overlay]
decidedBy: [connectivity.results]
steps:
  - text: 'Allow the node and pod networks in the policy. Felix restores any rule that is changed on the node.'
    command: kubectl get hostendpoints.crd.projectcalico.org,globalnetworkpolicies.crd.projectcalico.org -o yaml
sources: ['https://docs.tigera.io/calico/latest/reference/host-endpoints/forwarded']
