cause: pod-address-duplicated
component: connectivity
title: 'Two pods have the same IP address'
sentence: 'Two pods have the same IP address: {other.subject}'
object: {resource: IP, actual: '{other.subject}', component: cni}
why: 'The IPAM plugin assigns an address again after its reservations were deleted, or if the ranges of two nodes overlap.'
impact: The affected pod loses some or all network connectivity.
diagnosis: Two Ready pods on the pod network report one address.
proof: kubelet.client-name same as connectivity.duplicate-ip[*] of any node or host.host-name same as connectivity.duplicate-ip[*] of any node
prior: 0.4
explains: [connectivity]
decidedBy: [workloads.objects]
steps:
  - text: 'Recreate both pods. If the IPAM reservations of the node were deleted, drain the node and recreate all its pods.'
    command: 'kubectl -n {your.namespace} delete pod {your.pod}'
    risk: 'The pod is unavailable until its controller replaces it.'
sources: ['https://www.cni.dev/plugins/current/ipam/host-local/']

facts:
  connectivity.duplicate-ip:
    type: text
    from: [workloads.objects, workloads.api-objects]
    pattern: '^- DuplicateIP (?P<value>\S+) (?P<subject>.+)'
