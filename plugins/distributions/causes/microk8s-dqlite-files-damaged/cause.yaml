cause: microk8s-dqlite-files-damaged
component: apiserver
title: MicroK8s dqlite datastore is corrupted
sentence: 'dqlite on {node} cannot load its data: the files are damaged'
object:
  - {file: '{path.dqlite}', actual: '{seen.damage}'}
  - {program: dqlite, actual: '{seen.damage}'}
messages:
  - 'Failed to start server: start node: raft_start()'
  - 'raft_start(): io: load closed segment'
  - 'microk8s is not running'
why: >-
  A power loss or full disk left a partially written segment or snapshot. dqlite exits on every start and the API server
  keeps waiting for it, although microk8s inspect may still list all services as running.
impact: dqlite crashes on every start, and the API on the node is down.
diagnosis: dqlite logs a raft_start() error about a segment, LZ4F decompression, or corrupt data.
proof:
  any:
    - seen etcd.log.dqlite-damaged within 5 minutes
supports:
  - strong: seen etcd.log.dqlite-damaged within 10 minutes
prior: 0.3
decidedBy: [kubelet.journal]
steps:
  - text: Stop MicroK8s on this node and back up the datastore.
    command: microk8s stop; cp -a /var/snap/microk8s/current/var/kubernetes/backend /root/dqlite-$(date +%Y%m%d%H%M%S)
    risk: Pods on the node may stop. The backup contains all cluster Secrets.
  - text: >-
      If the other nodes have quorum (2 of 3, 3 of 5), run microk8s remove-node on one of them to remove this node. Then, on this node, run microk8s
      leave and the join command printed by microk8s add-node.
    command: microk8s remove-node {node} --force; microk8s add-node
    risk: 'microk8s leave deletes this node''s copy of the data: never run it in a single-node cluster.'
  - text: >-
      In a single-node cluster, move the segment named in the error, all later segments, and the open-* files to another directory. For an LZ4F or
      snapshot error, move the latest snapshot and its .meta file instead. Then start MicroK8s.
    command: >-
      mkdir -p /root/dqlite-damaged && cd /var/snap/microk8s/current/var/kubernetes/backend && mv DAMAGED_FILES
      /root/dqlite-damaged/ && microk8s start
    risk: 'Data in the moved files and any later writes may be lost. To roll back: restore the backup.'
  - text: 'If dqlite still does not start, reinstall MicroK8s and restore a backup.'
    command: microk8s dbctl restore {your.backup_file}
    risk: All changes since the backup are lost.
  - text: Verify that MicroK8s is running and take a backup.
    command: microk8s status --wait-ready --timeout 120 && microk8s dbctl backup
sources:
  - https://github.com/canonical/microk8s/issues/2997
  - https://github.com/canonical/microk8s/issues/3485
  - https://github.com/canonical/microk8s/issues/2144
  - https://github.com/canonical/microk8s/issues/1578

signatures:
  # Confirmed: "load closed segment" and LZ4F_decompress, from kubelite (to 1.21) and k8s-dqlite. Not confirmed: "load
  # open segment", "closed segment" alone, "corrupt".
  etcd.log.dqlite-damaged:
    component: etcd
    title: dqlite cannot load its files
    in: ['*']
    pattern: 'start node: raft_start\(\): (?:io: )?(?P<damage>(?:load (?:closed|open) segment|LZ4F_decompress|closed segment|[^"\n]{0,60}corrupt)[^"\\\n]{0,160})'
