cause: etcd-db-corrupt
component: etcd
title: etcd data is corrupted
sentence: 'etcd on {node} crashes on every start: its database or write-ahead log in {path.etcd-data} is damaged'
object: {file: '{path.etcd-data}', actual: invalid}
messages:
  - 'freepages: failed to get all reachable pages'
  - 'failed to recover v3 backend from snapshot'
  - 'walpb: crc mismatch'
  - 'failed to find database snapshot file (snap: snapshot file doesn''t exist)'
why: >-
  A power loss, a full or failing disk, or copying a live database can corrupt etcd data files. kube-apiserver cannot start without etcd.
impact: etcd crashes on every start (CrashLoopBackOff), and the kube-apiserver that depends on it cannot start.
diagnosis: etcd is not healthy and logged a database or WAL corruption error in the last hour.
proof: seen etcd.log.corrupt within 60 minutes and seen etcd.log.corrupt and not etcd.health-value is "true"
supports:
  - strong: seen etcd.log.corrupt within 10 minutes
contradicts:
  - strong: seen etcd.log.permission
  - strong: check etcd.answering is healthy
  - moderate: seen etcd.log.crc-release and seen etcd.log.crc
  - moderate: seen etcd.log.wal-no-space
prior: 0.3
decidedBy: [etcd.log]
steps:
  - text: >-
      Diagnose this node together with the other control plane and etcd nodes.
      If they are healthy, replace only this member, which loses no data.
  - text: 'Stop etcd: move etcd.yaml out of the manifests directory and wait for the process to exit.'
    command: mv {path.manifests}/etcd.yaml /root/ && while pidof etcd; do sleep 1; done
    risk: kube-apiserver goes down if still running; to roll back, move the manifest back
  - text: Back up the entire data directory first.
    command: cp -a {path.etcd-data} /root/etcd.damaged
    risk: Requires free space equal to the data size
  - text: >-
      If other members are healthy, connect to one and remove the failed member (crictl exec into etcd, etcdctl member list, member remove MEMBER_ID).
      Then move the failed member's data aside and rejoin the node.
    command: mv {path.etcd-data}/member /root/etcd.member && kubeadm join phase control-plane-join etcd --control-plane
    risk: Requires a healthy quorum; use the backup to roll back
  - text: >-
      Only if no other node has ever joined etcd, which --initial-cluster does not show, restore the latest snapshot to an empty directory using
      the tools in the etcd image.
    command: 'for tool in etcdutl etcdctl; do ctr -n k8s.io run --rm --net-host --mount type=bind,src=/root,dst=/root,options=rbind:rw --mount type=bind,src={path.etcd-data},dst={path.etcd-data},options=rbind:rw $(sed -n ''s/^ *image: //p'' /root/etcd.yaml) restore $tool snapshot restore /root/{your.snapshot}.db --data-dir {path.etcd-data}/new $(grep -oE -- ''--(name|initial-cluster|initial-advertise-peer-urls)=[^ ]*'' /root/etcd.yaml) && break; done && mv {path.etcd-data}/member /root/etcd.member && mv {path.etcd-data}/new/member {path.etcd-data}/ && rmdir {path.etcd-data}/new'
    risk: All changes since the snapshot are lost. If an image of etcd 3.6 has no etcdutl, run the one from the etcd release on the node
  - text: Move etcd.yaml back to the manifests directory.
    command: mv /root/etcd.yaml {path.manifests}/
    risk: etcd and kube-apiserver start
  - text: Verify that etcd and the API respond.
    command: kubectl --kubeconfig {path.admin-kubeconfig} get --raw '/readyz?verbose' | grep etcd
  - text: Instead of these steps, you can use the guided recovery etcd-member or etcd-restore.
recovery:
  - if: etcd.quorum is true on another node or etcd.leader-metric is 1 on another node
    use: etcd-member
    ask: {id: member, value: '{etcd.flag-name}'}
  # Another member may have intact data, which is newer than any snapshot.
  - {if: etcd.data is present on another node, use: etcd-quorum}
  # In any other case, the first step asks for the other nodes.
  - if: etcd.membership is alone
    use: etcd-restore
    ask:
      id: snapshot
      question: Which snapshot on {node} should be restored? Everything written after it is lost.
      candidates: ['{list.etcd.snapshot}']
      notes: etcd.snapshot-date
      pattern: /.+
sources: [https://etcd.io/docs/v3.5/op-guide/recovery/]

facts:
  etcd.snapshot: {type: text, from: [etcd.snapshots], pattern: '^snapshot \S+ \S+ (?P<value>/\S+)'}
  etcd.snapshot-date: {type: text, from: [etcd.snapshots], pattern: '^snapshot (?P<value>\S+ \S+) (?P<subject>/\S+)'}

probes:
  etcd.snapshots:
    component: etcd
    writer: root
    wave: 2
    when: etcd.data is present
    title: etcd snapshots on the node
    run: !file snapshots.sh
    ask: find /root /var/backups -maxdepth 3 -type f -name '*.db' -ls
    suggest: false
    seconds: 9
    kilobytes: 8
    privilege: root
