cause: node-down
component: host
scope: cluster
title: Node is down or cut off from the network
sentence: '{host.silent-node} ({subject}) cannot be reached: NotReady, with no answer to SSH'
object:
  - if: host.silent-node exists and every host.silent-to contains ping
    resource: '{host.silent-node}'
    actual: unreachable
    sentence: '{host.silent-node} ({subject}) cannot be reached: NotReady, with no answer to SSH or ping'
  - {resource: '{host.silent-node}', actual: unreachable}
messages:
  - 'Kubelet stopped posting node status'
why: >-
  A running machine answers or refuses a connection even if its kubelet is stopped. This one does neither, so it is powered off, frozen or
  disconnected. Only its console can show which.
impact: The node is NotReady. Its pods are evicted after five minutes, except those of StatefulSets and DaemonSets.
diagnosis: The node has stopped posting status, and a control plane node gets no answer from its SSH port, its kubelet port or ping.
proof: host.silent-node exists and node.ready-condition is Unknown
# A node that Gordian has diagnosed is up: the fault is between the nodes.
excludedBy: every host.silent-node same as host.host-name of any node
prior: 0.3
explains: [workloads.nodes-ready]
decidedBy: [apiserver.objects]
steps:
  - text: 'Check the power and network link of {host.silent-node} in the hypervisor, cloud console or BMC, and start it.'
  - text: Once it is up, check that it becomes Ready. If it does not, diagnose again.
    command: kubectl get node {list.host.silent-node}
sources:
  - https://kubernetes.io/docs/concepts/architecture/nodes/#condition
  - https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown

facts:
  host.silent-node:
    type: text
    from: [apiserver.objects]
    pattern: '^node (?P<value>\S+) (?P<subject>\S+) gives no answer to \S+$'
  host.silent-to:
    type: text
    from: [apiserver.objects]
    pattern: '^node \S+ (?P<subject>\S+) gives no answer to (?P<value>\S+)$'
