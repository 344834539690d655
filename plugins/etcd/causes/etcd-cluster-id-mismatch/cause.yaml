cause: etcd-cluster-id-mismatch
component: etcd
title: etcd cluster ID mismatch
sentence: 'etcd on {node} and its peers have different cluster IDs: its data directory is left over from another cluster'
object: {file: '{path.etcd-data}'}
messages:
  - 'request cluster ID mismatch'
  - 'request sent was ignored (cluster ID mismatch'
why: A joining member must start with no data. With stale data it keeps the old cluster ID, and its peers reject it.
impact: Peers reject the member, so it cannot join the etcd cluster or contribute to quorum.
diagnosis: >-
  etcd logged "cluster ID mismatch" in the last 10 minutes. A log message saying the member was removed may also point to this cause.
supports:
  - strong: seen etcd.log.cluster-id within 10 minutes
  - moderate: seen etcd.log.member-removed
prior: 0.1
decidedBy: [etcd.log, etcd.status]
steps:
  - text: >-
      List the etcd members from the healthy nodes. Confirm that the failing member is the new one and does not hold the cluster's data.
    command: crictl exec $(crictl ps --name '^etcd$' -q | head -n 1) etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-ca-cert} --cert {path.etcd-server-cert} --key {path.etcd-server-key} member list -w table
  - text: Stop etcd on this node and move (do not delete) its data directory.
    command: mv {path.manifests}/etcd.yaml /root/ && while pidof etcd; do sleep 1; done; mv {path.etcd-data} {path.etcd-data}.stale
    risk: 'To roll back: move the data directory and manifest back'
  - text: Rejoin the node as a new etcd member.
    command: kubeadm join phase control-plane-join etcd --control-plane
    risk: The other members must have quorum
  - text: Verify that all etcd members are up.
    command: kubectl --kubeconfig {path.admin-kubeconfig} -n kube-system get pods -l component=etcd -o wide
sources: [https://etcd.io/docs/v3.5/op-guide/runtime-configuration/]

signatures:
  etcd.log.member-removed:
    component: etcd
    title: This member was removed from the etcd cluster
    pattern: the member has been permanently removed from the cluster|this member has been (?:permanently )?removed
