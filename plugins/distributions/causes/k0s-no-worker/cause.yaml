cause: k0s-no-worker
component: kubelet
title: k0s cluster has no worker nodes
sentence: Controller {node} does not run pods, and no worker has joined
object: {flag: --enable-worker, in: k0s, actual: missing}
messages:
  - 'no nodes available to schedule pods'
why: >-
  By default, a k0s controller runs no kubelet and does not register as a node. Until a worker joins, the node list is
  empty and all pods stay Pending.
impact: The cluster has no nodes, and all pods stay Pending.
diagnosis: k0s reports that the controller runs no workloads, the node list is empty, and pods are Pending.
supports:
  - strong: seen kubelet.text.k0s-no-workloads and seen kubelet.text.no-nodes and seen workloads.log.row-pending
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: 'Create a token and join a worker: k0s install worker --token-file FILE.'
    command: 'k0s token create --role worker --expiry 1h'
  - text: 'Alternatively, run pods on the controller: add --enable-worker --no-taints to ExecStart.'
    command: 'systemctl edit --full k0scontroller && systemctl restart k0scontroller'
sources:
  - https://docs.k0sproject.io/stable/k0s-multi-node/
  - https://github.com/k0sproject/k0s/issues/646

signatures:
  kubelet.text.no-nodes:
    component: kubelet
    health: healthy
    title: API returns no resources
    in: ['*']
    pattern: '^No resources found\.?\s*$|no nodes available to schedule pods'
