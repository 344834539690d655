cause: pod-egress-not-masqueraded
component: connectivity
title: 'Pod traffic leaves the cluster without masquerading (SNAT)'
sentence: 'No MASQUERADE rule on {node} applies to pod traffic that leaves through {connectivity.drop-location}'
object: {rule: 'MASQUERADE {connectivity.drop-evidence}', in: nat POSTROUTING, actual: missing, expected: present, component: firewall}
why: >-
  The resolver answers the node but not the pod. The network probably has no route back to pod addresses.
impact: Pods cannot reach hosts outside the cluster.
diagnosis: The resolver answers the node but not the pod, whose packets are not masqueraded.
supports:
  - strong: connectivity.drop-location[no-masquerade] exists and connectivity.drop-evidence[no-masquerade] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Enable outgoing NAT in the CNI plugin (natOutgoing, --ip-masq or ipMasq), and remove rules that bypass it.'
sources: ['https://man7.org/linux/man-pages/man8/iptables-extensions.8.html']
