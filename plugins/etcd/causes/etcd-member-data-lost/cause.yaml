cause: etcd-member-data-lost
component: etcd
title: etcd member lost its data
sentence: 'etcd on {node} lost Raft entries it had acknowledged: its data was wiped or restored from an older copy'
object: {file: '{path.etcd-data}'}
messages:
  - 'member ... has already been bootstrapped'
  - 'tocommit(...) is out of range [lastIndex(...)]. Was the raft log corrupted, truncated, or lost?'
why: >-
  The cluster expects a member to keep every Raft entry it has acknowledged. A member that lost its data cannot resync under its old ID. It must be
  removed and added as a new member, which then syncs from its peers.
impact: The member crashes on every start, leaving the etcd cluster one member short.
diagnosis: >-
  etcd is not healthy and logs that tocommit is out of range or that the member "has already been bootstrapped".
proof:
  all: [seen etcd.log.shorter-than-acknowledged or seen etcd.log.bootstrapped-before, not etcd.health-value is "true"]
supports:
  - strong: seen etcd.log.shorter-than-acknowledged
  - strong: seen etcd.log.bootstrapped-before
contradicts:
  - strong: etcd.health-value is "true"
prior: 0.2
decidedBy: [etcd.log, etcd.status]
steps:
  - text: 'List the etcd members on a healthy node: they must have quorum without the failed member.'
    command: ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 --cacert={path.etcd-ca-cert} --cert={path.etcd-server-cert} --key={path.etcd-server-key} member list -w table
  - text: On the healthy node, remove the failed member by ID.
    command: ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 --cacert={path.etcd-ca-cert} --cert={path.etcd-server-cert} --key={path.etcd-server-key} member remove {your.member_id}
    risk: The other members must have quorum. Take a snapshot first (etcdctl snapshot save).
  - text: 'On the failed node, move the etcd data aside, then rejoin the node as a new member.'
    command: mv {path.manifests}/etcd.yaml /root/ && mv {path.etcd-data} {path.etcd-data}.lost && kubeadm join phase control-plane-join etcd --control-plane
    risk: If the data was restored from an old backup, keep that backup until the member is healthy.
  - text: Instead of these steps, you can use the guided recovery etcd-member.
recovery:
  - {use: etcd-member, ask: {id: member, value: '{etcd.flag-name}'}}
sources:
  - https://etcd.io/docs/v3.5/op-guide/runtime-configuration/
  - https://etcd.io/docs/v3.5/op-guide/recovery/
  - https://github.com/etcd-io/etcd/issues/3504

signatures:
  etcd.log.bootstrapped-before:
    component: etcd
    title: etcd member was already bootstrapped but has no data
    pattern: member [0-9a-f]+ has already been bootstrapped

  etcd.log.shorter-than-acknowledged:
    component: etcd
    title: etcd Raft log is missing entries that this member acknowledged
    pattern: tocommit\(\d+\) is out of range \[lastIndex\(\d+\)\]
