cause: microk8s-dqlite-identity-lost
component: apiserver
title: MicroK8s dqlite membership file or key pair is missing
sentence: 'dqlite on {node} exits on startup: its membership files or keys are missing or invalid'
object:
  - {file: '{path.dqlite}', actual: '{seen.lack}'}
  - {program: dqlite, actual: '{seen.lack}'}
messages:
  - 'failed to create dqlite app: inconsistent info.yaml and cluster.yaml'
why: >-
  dqlite stores info.yaml, cluster.yaml, cluster.crt, and cluster.key in its data directory. Emptying the directory
  deletes them, and the key pair is not regenerated.
impact: dqlite exits on startup, and the API on the node is down.
diagnosis: >-
  dqlite logs that info.yaml and cluster.yaml are inconsistent, or that it cannot load cluster.yaml or its key pair.
proof:
  any:
    - seen etcd.log.dqlite-identity within 5 minutes
supports:
  - strong: seen etcd.log.dqlite-identity within 10 minutes
prior: 0.3
decidedBy: [kubelet.journal]
steps:
  - text: Stop MicroK8s on this node and back up the datastore.
    command: microk8s stop; cp -a /var/snap/microk8s/current/var/kubernetes/backend /root/dqlite-$(date +%Y%m%d%H%M%S)
    risk: Pods on the node may stop. The backup contains all cluster Secrets.
  - text: >-
      Restore the missing files from a backup or an earlier snap revision. You can copy cluster.yaml, cluster.crt, and
      cluster.key from another member, but never info.yaml.
    command: >-
      ls -l /var/snap/microk8s/*/var/kubernetes/backend/cluster.*; cp -a GOOD_FILE
      /var/snap/microk8s/current/var/kubernetes/backend/ && microk8s start
  - text: >-
      If the other nodes have quorum (2 of 3, 3 of 5), run microk8s remove-node on one of them to remove this node. Then, on this node, run microk8s
      leave and the join command printed by microk8s add-node.
    command: microk8s remove-node {node} --force; microk8s add-node
    risk: 'microk8s leave deletes this node''s copy of the data: never run it in a single-node cluster.'
  - text: Verify that MicroK8s is running and take a backup.
    command: microk8s status --wait-ready --timeout 120 && microk8s dbctl backup
sources:
  - https://github.com/canonical/microk8s/issues/5524
  - https://github.com/canonical/microk8s/pull/5532
  - https://github.com/canonical/go-dqlite/blob/master/app/app.go

signatures:
  etcd.log.dqlite-identity:
    component: etcd
    title: dqlite member list or key pair is missing
    in: ['*']
    pattern: '(?P<lack>inconsistent info\.yaml and cluster\.yaml|open cluster\.yaml node store|failed to load keypair from cluster\.crt and cluster\.key)'
