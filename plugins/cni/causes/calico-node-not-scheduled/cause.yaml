cause: calico-node-not-scheduled
component: cni
title: 'The calico-node DaemonSet does not select the node'
sentence: 'calico-node does not run on {node}: the nodeSelector, affinity or tolerations of the DaemonSet exclude the node'
object: {apiObject: DaemonSet calico-node}
why: 'Every node that uses the Calico CNI plugin needs its own calico-node pod.'
impact: Pods on the node may fail to start or to reach other nodes.
diagnosis: The calico-node DaemonSet excludes the node, and Felix is not running on it.
proof: calico.node-name same as calico.unselected of any node and given not calico.process[felix] exists
explains: [calico-node]
excludedBy: cni.network is not calico
prior: 0.3
decidedBy: [calico.resources]
steps:
  - text: 'Compare the nodeSelector with the node labels.'
    command: 'kubectl get daemonsets -A -l k8s-app=calico-node; kubectl get node {node} --show-labels'
  - text: 'Label the node, or correct the nodeSelector, affinity or tolerations.'
sources:
  - https://docs.tigera.io/calico/latest/reference/architecture/overview
