cause: disk-full-etcd-wal
component: etcd
title: 'etcd crashes on WAL write: no space left on device'
sentence: 'etcd on {node} cannot write its write-ahead log: no space left on its file system'
object: {file: '{path.etcd-data}', actual: full}
messages:
  - 'write {path.etcd-data}/member/wal...: no space left on device'
  - 'etcdserver: create wal error'
why: >-
  Other files have filled the disk that etcd uses. No alarm is raised: etcd logs "no space left on device" and exits,
  followed by kube-apiserver. This is not a quota issue, and compaction does not help.
impact: etcd exits, followed by kube-apiserver. The API on this node is unavailable.
diagnosis: >-
  etcd logged "no space left on device" in the last 30 minutes, its disk is at least 90% full, and there is no NOSPACE
  alarm.
proof:
  all:
    - seen etcd.log.wal-no-space within 30 minutes
    - host.etcd-disk-used-percent at least 90
    - not etcd.alarms contains NOSPACE
excludedBy: host.etcd-disk-used-percent at least 99 or host.etcd-inodes-used-percent at least 99
supports:
  - strong: seen etcd.log.wal-no-space
  - moderate: seen etcd.log.wal-no-space within 1 minutes
  - hint: seen etcd.log.wal-no-space and host.etcd-disk-used-percent at least 90
contradicts:
  - strong: seen etcd.log.no-space-alarm
  - strong: seen host.log.cgroup-dirs-exhausted
  - strong: host.etcd-disk-used-percent below 90
prior: 0.25
decidedBy: [host.disks, etcd.log]
steps:
  - text: Find what is using the disk space.
    command: df -h {path.etcd-data}; df -i {path.etcd-data}; du -xh --max-depth=2 /var | sort -h | tail -20
  - text: >-
      Delete old journals and unused images. Move audit logs to another disk instead of deleting them. Never delete
      anything under {path.etcd-data}, including wal and snap files.
    command: journalctl --vacuum-size=200M; crictl rmi --prune
    risk: Images are pulled again when needed; deleted journals cannot be recovered
  - text: Restart the kubelet to start etcd immediately.
    command: systemctl restart {unit.kubelet}
    risk: Running pods are not affected
  - text: For the next steps, define a shell function that runs etcdctl in the etcd container.
    command: etcdctl() { crictl exec $(crictl ps --name '^etcd$' -q | head -n 1) etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-ca-cert} --cert {path.etcd-server-cert} --key {path.etcd-server-key} "$@"; }
  - text: Verify that all etcd members are healthy and there are no alarms.
    command: etcdctl endpoint health --cluster && etcdctl alarm list
sources: [https://etcd.io/docs/v3.5/op-guide/hardware/, https://etcd.io/docs/v3.5/faq/]
