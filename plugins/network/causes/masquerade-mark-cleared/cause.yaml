cause: masquerade-mark-cleared
component: connectivity
title: 'A firewall rule clears the masquerade mark of kube-proxy'
sentence: 'A rule on {node} clears the masquerade mark, so a pod cannot reach itself through its Service'
object: {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: firewall}
why: 'kube-proxy marks the packets that need source NAT, by default with 0x4000. A rule that sets the mark without a mask replaces all of its bits.'
impact: Connections to the affected Services fail.
diagnosis: A test packet loses its mark and returns to its pod without source NAT.
proof: connectivity.drop-location[unmarked] exists and connectivity.drop-evidence[unmarked] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Give the rule a mask that leaves out the bit of kube-proxy, as in --set-xmark 0x10/0xff.'
sources: ['https://kubernetes.io/docs/reference/config-api/kube-proxy-config.v1alpha1/']
