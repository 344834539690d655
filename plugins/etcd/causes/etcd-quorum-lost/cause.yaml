cause: etcd-quorum-lost
component: etcd
title: etcd quorum lost
sentence: 'The etcd cluster that {node} belongs to has no quorum: too few members respond'
object:
  - resource: quorum
    actual: '{etcd.members-answering}/{etcd.members}'
    sentence: 'etcd on {node} has no quorum: only {etcd.members-answering} of {etcd.members} members respond'
messages:
  - 'etcdserver: no leader'
  - 'etcdserver: request timed out'
  - 'is unhealthy: failed to commit proposal: context deadline exceeded'
  - 'failed to publish local member to cluster through raft'
why: Every write requires a majority of members. The remaining members have no leader and reject requests.
impact: API requests fail or time out. Existing pods keep running, but nothing can be scheduled or changed.
diagnosis: The etcd cluster has multiple members, and no more than half of them respond.
proof: etcd.quorum is false and etcd.members above 1
excludedBy: etcd.quorum is true
supports:
  - moderate: seen etcd.log.status-row-unhealthy 2 times
  - hint: seen etcd.log.status-row-unhealthy
  - strong:
      all: [seen etcd.log.no-leader 3 times within 10 minutes, etcd.leader-metric is 0 or etcd.has-leader is false]
  - hint: seen etcd.log.no-leader 5 times within 10 minutes
  - hint: seen etcd.log.election 2 times
  - hint: seen etcd.log.election 2 times within 1 minutes
  - strong: seen etcd.log.cannot-publish and seen etcd.log.peer-gone
  - moderate: seen etcd.log.election and seen etcd.log.peer-gone and seen etcd.log.unhealthy-without-leader
  - moderate: seen etcd.log.election 2 times and seen etcd.log.peer-gone 2 times and seen etcd.log.no-leader
  - hint: seen etcd.log.peer-gone
  - hint: seen etcd.log.peer-gone within 1 minutes
  - moderate: seen etcd.log.endpoint-down
contradicts:
  - moderate: seen etcd.log.stale-member
  - hint: seen etcd.log.says-slow-disk
  - hint: seen etcd.log.corrupt
prior: 0.2
decidedBy: [etcd.status, etcd.log]
steps:
  - text: Check the state of this member. This works without a quorum.
    command: crictl exec $(crictl ps --name '^etcd$' -q | head -n 1) etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-ca-cert} --cert {path.etcd-server-cert} --key {path.etcd-server-key} endpoint status -w table
  - text: >-
      Recover the missing members first: check why etcd is down on each of their nodes. The cluster recovers once a
      majority is up.
    command: crictl ps -a --name '^etcd$'; crictl logs --tail 20 $(crictl ps -a --name '^etcd$' -q | head -n 1)
    risk: None. No data is lost.
  - text: 'Only if the missing members are permanently lost: use the guided recovery etcd-quorum. Do not restart the survivor first.'
    risk: Writes that only the lost members hold are lost.
  - text: >-
      On k3s and RKE2, only if the other servers are permanently lost: back up the data and remove the "server:" key
      from the config. Then run k3s server or rke2 server with --cluster-reset and the flags from the systemd unit.
    command: "systemctl stop {unit.kubelet} && cp -a {path.etcd-data} /root/etcd.last && sed -i.before '/^server:/d' {path.config} && k3s server --cluster-reset && systemctl start {unit.kubelet}"
    risk: 'On each of the other servers, you must move the server/db directory aside and rejoin the cluster.'
recovery:
  # A machine that refuses connections is running: its member should be started again, which loses nothing.
  - if: etcd.member-names exists and not seen etcd.status.member-refuses within 2 minutes
    use: etcd-quorum
    ask:
      - id: fenced
        question: Which of the members {etcd.member-names} are powered off for good? Separate the names with commas.
        pattern: '[\w.-]+(,[\w.-]+)*'
      - {id: delete-nodes, value: 'yes'}
sources: [https://etcd.io/docs/v3.5/op-guide/recovery/]

signatures:
  etcd.status.member-refuses:
    component: etcd
    health: healthy
    title: The machine of an etcd member is running, but refuses connections
    # Without a quorum, the output of etcd.status is always incomplete, and could never show that the line is absent.
    in: ['*']
    pattern: 'retrying of unary invoker failed[^\n]*dial tcp (?:[^1]|1[^2]|12[^7])\S+:2379: connect: connection refused'

  etcd.log.unhealthy-without-leader:
    component: etcd
    title: 'etcd member fails its probe: no leader'
    pattern: 'serving /health false; no leader|/health error; no leader|RAFT NO LEADER'

  etcd.log.cannot-publish:
    component: etcd
    title: 'etcd failed to announce this member to the cluster: no quorum'
    pattern: '[Ff]ailed to publish local member to cluster through raft|publish error: etcdserver: request timed out'

  etcd.log.endpoint-down:
    component: etcd
    title: An etcd member does not respond to etcdctl
    pattern: 'is unhealthy: failed to commit proposal|[Ff]ailed to get the status of endpoint|^Error: unhealthy cluster|\|\s*false\s*\|[^|]*\|\s*(?:context deadline exceeded|failed to)'

  etcd.log.status-row-unhealthy:
    component: etcd
    title: ComponentStatus shows an etcd member as Unhealthy
    in: ['*']
    pattern: ^etcd-\d+ +Unhealthy\b
