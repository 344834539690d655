cause: firewall-inside-pod
component: connectivity
title: 'A firewall rule inside a pod drops its traffic'
sentence: 'A firewall rule in the network namespace of a pod on {node} drops its traffic'
object: {rule: '{connectivity.drop-evidence}', in: '{connectivity.drop-location}', component: cni}
why: >-
  Each pod has its own rules, which the firewall tools on the node do not list.
impact: The affected pod loses some or all network connectivity.
diagnosis: Test packets are lost, and a firewall rule inside the pod matches them.
proof: connectivity.drop-location[pod-firewall] exists and connectivity.drop-evidence[pod-firewall] exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.results]
steps:
  - text: 'Recreate the pod, so that the CNI plugin sets up its network again.'
    command: 'kubectl delete pod -A --field-selector status.podIP={connectivity.drop-pod}'
    risk: 'The pod is unavailable until its controller replaces it.'
  - text: 'If the fault returns, check the containers of the pod that have NET_ADMIN.'
sources: ['https://man7.org/linux/man-pages/man8/iptables-extensions.8.html']
