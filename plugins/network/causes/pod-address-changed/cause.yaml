cause: pod-address-changed
component: connectivity
title: 'A pod no longer has its assigned IP address'
sentence: 'The pod {subject} on {node} has the IP address {connectivity.actual-address} instead of the assigned {connectivity.assigned-address}'
object: {apiObject: 'Pod {subject}', actual: '{connectivity.actual-address}', expected: '{connectivity.assigned-address}', component: cni}
why: >-
  The CNI plugin sets up the interface only when the pod is created. The API still shows the address that it assigned.
impact: The affected pod loses some or all network connectivity.
diagnosis: The pod's network namespace lacks its IP address.
proof: connectivity.assigned-address exists and connectivity.actual-address exists
prior: 0.3
explains: [connectivity]
decidedBy: [connectivity.endpoints]
steps:
  - text: 'Recreate the pod, so that the CNI plugin sets up its network again.'
    command: 'kubectl -n {your.namespace} delete pod {your.pod}'
    risk: 'The pod is unavailable until its controller replaces it.'
  - text: 'If the fault returns, check the containers of the pod that have NET_ADMIN.'
sources: ['https://man7.org/linux/man-pages/man8/ip-address.8.html']

facts:
  connectivity.assigned-address: {type: text, from: [connectivity.endpoints], pattern: '^changed-address (?P<subject>\S+) (?P<value>\S+)'}
  connectivity.actual-address: {type: text, from: [connectivity.endpoints], pattern: '^changed-address (?P<subject>\S+) \S+ (?P<value>\S+)'}
