cause: etcd-member-removed
component: etcd
title: etcd member was permanently removed from the cluster
sentence: The etcd member on {node} was removed from the cluster but still has its old data
object: {file: '{path.etcd-data}'}
messages:
  - 'the member has been permanently removed from the cluster'
  - 'data-dir used by this member must be removed'
why: >-
  Deleting the Node object of a k3s or RKE2 server removes its etcd member, just as etcdctl member remove does. The server cannot rejoin with its old
  data and must join as a new member.
impact: etcd does not start on this node, and the node cannot rejoin the control plane.
diagnosis: A recent log entry states that the member was removed from the cluster and its data cannot be reused.
proof: seen etcd.log.data-must-go and seen etcd.log.data-must-go within 10 minutes
supports:
  - strong: seen etcd.log.data-must-go and seen etcd.log.data-must-go within 10 minutes
prior: 0.4
decidedBy: [etcd.log]
steps:
  - text: On another server, verify that the remaining members have quorum.
    command: 'kubectl get --raw /readyz/etcd'
  - text: >-
      Move the etcd data on this node to a backup directory and rejoin the node. For k3s and RKE2, the "server" key must be set in the config. Never
      do this on the last etcd member.
    command: 'systemctl stop {unit.kubelet} && mv {path.data}/server/db /root/db.removed && systemctl start {unit.kubelet}'
sources:
  - https://github.com/rancher/rke2/issues/1874
  - https://etcd.io/docs/v3.5/op-guide/runtime-configuration/#remove-a-member

signatures:
  etcd.log.data-must-go:
    component: etcd
    title: etcd member was permanently removed from the cluster
    in: ['*']
    pattern: 'data-dir used by this member must be removed'
