cause: typha-kept-out-by-network-taint
component: cni
title: 'Typha does not tolerate the network-unavailable taint'
sentence: 'Typha does not tolerate the network-unavailable taint'
object: {apiField: spec.template.spec.tolerations, in: Deployment calico-typha, expected: node.kubernetes.io/network-unavailable}
messages:
  - 'node(s) had untolerated taint {node.kubernetes.io/network-unavailable: }'
why: calico-node cannot become ready without Typha, and the taint stays until calico-node is ready.
impact: Typha stays Pending, calico-node never becomes Ready, and the taint blocks scheduling of other pods.
diagnosis: calico-typha is Pending, and a node has the node.kubernetes.io/network-unavailable taint.
supports:
  - strong: seen cni.text.typha-pending and seen cni.text.network-taint
explains: [typha, cni]
decidedBy: [workloads.pods]
steps:
  - text: >-
      Add a toleration for node.kubernetes.io/network-unavailable to the Typha pods. If the operator manages Typha, add
      it in the Installation resource.
sources:
  - https://docs.tigera.io/calico/latest/reference/installation/api

signatures:
  cni.text.typha-pending:
    component: cni
    title: Typha is Pending
    in: ['*']
    pattern: 'calico-typha-\S+ +0/1 +Pending'

  cni.text.network-taint:
    component: cni
    health: degraded
    title: 'A node has the network-unavailable taint'
    in: ['*']
    pattern: '^(?:Taints:)? +node\.kubernetes\.io/network-unavailable:NoSchedule *$|taint \{node\.kubernetes\.io/network-unavailable'
