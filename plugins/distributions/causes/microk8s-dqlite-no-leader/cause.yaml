cause: microk8s-dqlite-no-leader
component: apiserver
title: MicroK8s dqlite datastore has no leader
sentence: dqlite on {node} cannot find a leader among its known members
object: {program: dqlite}
messages:
  - 'no available dqlite leader server found'
  - 'server ...:19001: no known leader'
  - 'microk8s is not running'
why: >-
  Electing a leader requires a majority of the voters in cluster.yaml: 2 of 3, or 2 of 2. Voters may be down, unreachable on port 19001, or listed
  under an old name or address. A power loss can also leave cluster.yaml empty.
impact: API requests fail or time out, and no new pods are scheduled.
diagnosis: >-
  Too few dqlite voters are reachable for quorum, or the log repeatedly shows "no available dqlite leader server found".
# Not conclusive: an election logs the same for a few seconds.
excludedBy:
  any:
    - seen etcd.log.dqlite-damaged within 5 minutes
    - seen etcd.log.dqlite-address within 5 minutes
    - seen etcd.log.dqlite-identity within 5 minutes
supports:
  - strong: distribution.dqlite-majority is false and distribution.dqlite-voter is open
  - moderate: seen etcd.log.dqlite-no-leader within 3 minutes
  - strong: seen etcd.log.dqlite-no-leader 3 times within 3 minutes
  - strong: seen etcd.log.dqlite-leaderless within 3 minutes and seen etcd.log.dqlite-peer-gone within 3 minutes
prior: 0.3
decidedBy: [kubelet.journal, distribution.dqlite]
steps:
  - text: >-
      Find the voters (Role: 0) in cluster.yaml. Start any that are down, open port 19001 between them, and revert any
      name or address change. dqlite recovers automatically once it has quorum.
    command: >-
      cd /var/snap/microk8s/current/var/kubernetes/backend && tail -n +1 cluster.yaml info.yaml; hostname; ip -br
      address
  - text: Stop MicroK8s on this node and back up the datastore.
    command: microk8s stop; cp -a /var/snap/microk8s/current/var/kubernetes/backend /root/dqlite-$(date +%Y%m%d%H%M%S)
    risk: Pods on the node may stop. The backup contains all cluster Secrets.
  - text: 'If cluster.yaml is empty, copy it from another member or, in a single-node cluster, generate it from info.yaml.'
    command: >-
      cd /var/snap/microk8s/current/var/kubernetes/backend && test ! -s cluster.yaml && sed '1s/^/- /; 2,$s/^/  /'
      info.yaml > cluster.yaml && microk8s start
  - text: >-
      If quorum is permanently lost, stop all nodes, keep only this node in cluster.yaml with its current address as in
      info.yaml, and reconfigure dqlite.
    command: >-
      cd /var/snap/microk8s/current/var/kubernetes/backend && /snap/microk8s/current/bin/dqlite -s 127.0.0.1:19001 -c
      cluster.crt -k cluster.key k8s ".reconfigure $PWD/ $PWD/cluster.yaml" && microk8s start
    risk: 'Rewrites the dqlite member list. Nodes removed from the list must stay stopped until they rejoin. To roll back: restore the backup.'
  - text: Verify that MicroK8s is running and take a backup.
    command: microk8s status --wait-ready --timeout 120 && microk8s dbctl backup
sources:
  - https://github.com/canonical/microk8s/issues/5524
  - https://github.com/canonical/microk8s/issues/2730
  - https://github.com/canonical/microk8s/issues/3204
  - https://microk8s.io/docs/restore-quorum

signatures:
  # The message is confirmed; LXD and Juju log it too, hence the prefix. Not confirmed: that an empty cluster.yaml always triggers
  # it (thread 2730 could not be read).
  etcd.log.dqlite-no-leader:
    component: etcd
    health: failed
    title: dqlite cannot find a leader
    in: ['*']
    pattern: '(?:microk8s|k8s-dqlite|kubelite|rpc error|error in txn|error while range)[^\n]*no available dqlite leader server found'

  etcd.log.dqlite-leaderless:
    component: etcd
    title: A dqlite member reports no known leader
    in: ['*']
    pattern: 'server \S+:19001: no known leader'

  etcd.log.dqlite-peer-gone:
    component: etcd
    health: degraded
    title: A dqlite member is not responding
    in: ['*']
    pattern: 'server \S+:19001: dial: '
