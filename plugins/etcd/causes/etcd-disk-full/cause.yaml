cause: etcd-disk-full
component: etcd
title: etcd disk is full
sentence: The etcd data file system on {node} is full
object: {file: '{path.etcd-data}', actual: full}
messages:
  - '{path.etcd-data}/...: no space left on device'
why: etcd writes each change to its WAL before responding. With no free space it stops, and so does kube-apiserver.
impact: etcd cannot persist changes and stops, taking kube-apiserver down.
diagnosis: Space or inode usage on the etcd data file system is at least 99%.
proof: host.etcd-disk-used-percent at least 99 or host.etcd-inodes-used-percent at least 99
supports:
  - strong: seen etcd.log.disk-full within 10 minutes
  - hint: seen host.log.no-space within 10 minutes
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
  - text: For the next steps, define a shell function that runs etcdctl in the etcd container.
    command: etcdctl() { crictl exec $(crictl ps --name '^etcd$' -q | head -n 1) etcdctl --endpoints https://127.0.0.1:2379 --cacert {path.etcd-ca-cert} --cert {path.etcd-server-cert} --key {path.etcd-server-key} "$@"; }
  - text: Verify that all etcd members are healthy and there are no alarms.
    command: etcdctl endpoint health --cluster && etcdctl alarm list
  - text: If etcd raised a NOSPACE alarm, disarm it.
    command: etcdctl alarm disarm
sources: [https://etcd.io/docs/v3.5/op-guide/hardware/]

signatures:
  host.log.no-space:
    component: host
    title: 'Write failed: no space left on device'
    pattern: '(?:write|mkdir|mkdirat|fallocate|truncate|rename|sync|preallocat\w+|copy_file_range|WAL|wal|snap|cp|tar|extract\w*|open|create|symlink|mkstemp|copy|append)[^"]*[Nn]o space left on device|ENOSPC: no space left'
