cause: microk8s-dqlite-overloaded
component: apiserver
title: MicroK8s datastore (dqlite) is overloaded
sentence: dqlite requests on {node} time out waiting for the database
object: {program: dqlite}
messages:
  - 'error in txn: exec (try: 500): database is locked'
why: >-
  dqlite uses one CPU core on the leader and handles writes one at a time. With a slow disk or a write-heavy client,
  requests time out, and kubelite loses its leases and exits.
impact: API requests time out. kubelite loses its leases and restarts.
diagnosis: >-
  dqlite repeatedly logged "database is locked" or "context deadline exceeded" in the last 5 minutes. kubelite may also
  log "leaderelection lost".
# Healthy clusters log this occasionally.
excludedBy: seen etcd.log.dqlite-no-leader 3 times within 3 minutes
supports:
  - hint: seen etcd.log.dqlite-busy within 5 minutes
  - moderate: seen etcd.log.dqlite-busy within 5 minutes and seen kubelet.log.kubelite-lease-lost within 5 minutes
  - strong: seen etcd.log.dqlite-busy 5 times within 5 minutes
prior: 0.3
decidedBy: [kubelet.journal]
steps:
  - text: 'On each node, check whether dqlite saturates a CPU core or waits on disk I/O.'
    command: top -b -n 1 | head -n 15; cat /proc/pressure/io; du -sh /var/snap/microk8s/current/var/kubernetes/backend
  - text: Take a backup, find the resource type with the most objects, and stop the client that writes them.
    command: >-
      microk8s dbctl backup; microk8s kubectl get --raw /metrics | grep -E '^apiserver_(storage|resource)_objects' |
      sort -k2 -g | tail
  - text: 'Restart dqlite and kubelite one node at a time: at most 1 of 3 voters can be down at once.'
    command: snap restart microk8s.daemon-k8s-dqlite microk8s.daemon-kubelite
    risk: The API on this node is unavailable for a minute.
  - text: >-
      For a permanent fix, move the datastore to an SSD and update MicroK8s to the latest revision in its snap channel.
    command: snap refresh microk8s
    risk: 'MicroK8s restarts. To roll back: snap revert microk8s'
sources:
  - https://github.com/canonical/microk8s/issues/3227
  - https://github.com/canonical/microk8s/issues/3735
  - https://github.com/canonical/microk8s/issues/5153

signatures:
  etcd.log.dqlite-busy:
    component: etcd
    health: degraded
    title: dqlite request failed after retries
    in: ['*']
    pattern: '\(try: \d+\): (?:database is locked|context deadline exceeded)|k8s-dqlite[^\n]*error in txn: [^\n]*(?:database is locked|\(try: \d+\): context canceled)'

  # Message from the scheduler and controller manager; no full kubelite line was seen in a thread.
  kubelet.log.kubelite-lease-lost:
    component: kubelet
    title: 'kubelite exited: lease renewal timed out'
    in: ['*']
    pattern: 'microk8s\.daemon-kubelite[^\n]*leaderelection lost'
