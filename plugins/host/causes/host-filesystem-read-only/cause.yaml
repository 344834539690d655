cause: host-filesystem-read-only
component: host
title: Node file system is read-only
sentence: A file system on {node} that the kubelet, runtime, or etcd writes to is mounted read-only
object:
  - {mount: '{subject}', actual: '{host.read-only-mount}', expected: rw}
  - {resource: disk, actual: ro, expected: rw}
messages:
  - 'Remounting filesystem read-only'
  - 'read-only file system'
why: The kernel remounts a file system read-only after a disk error. Components that write state then cannot start.
impact: The kubelet, runtime, or etcd cannot write state. Pods fail to start and the node may become NotReady.
diagnosis: >-
  /var, /var/log, or a mount under /var/lib is read-only or flagged emergency_ro or shutdown. Alternatively, the root file system (/) is read-only and
  there are recent "read-only file system" errors.
proof:
  any:
    - host.read-only-mount in [emergency_ro, shutdown]
    - host.read-only-mount[/var] exists
    - host.read-only-mount[/var/lib*] exists
    - host.read-only-mount[/var/log] exists
    - host.read-only-mount[/] exists and seen host.log.read-only within 30 minutes
supports:
  - strong: seen host.log.read-only within 30 minutes
  - moderate: host.read-only-mount exists
contradicts:
  - {if: seen flexvolume-directory-read-only, weight: 5}
  - strong: host.read-only-mount does not exist
  - strong: seen kube-proxy.log.conntrack-refused
prior: 0.2
decidedBy: [host.disks, host.kernel-log]
steps:
  - text: List read-only mounts and check the kernel log for earlier errors.
    command: grep -E '[ ,](ro|emergency_ro|shutdown)[ ,]' /proc/mounts; journalctl -k --no-pager | grep -iE 'remount|i/o error|ext4-fs|xfs' | tail -n 20
  - text: >-
      Check the last column of mountinfo: ro means the file system itself is read-only (after an error or on a read-only disk); rw means only this
      mount is read-only.
    command: awk '$6 ~ /^ro/ {print $5, $6, $NF}' /proc/self/mountinfo
  - text: If only the mount is read-only or fstab sets ro, remount it read-write and restart containerd and the kubelet.
    command: mount -o remount,rw /var && systemctl restart containerd {unit.kubelet}
    risk: 'To roll back: mount -o remount,ro /var'
  - text: >-
      If the file system is read-only after errors, back up what you can (etcd snapshot first), then check the disk and
      file system from a rescue system.
    command: smartctl -H /dev/sda; tar -C {path.etcd-data} -cf - member | ssh {your.backup_host} 'cat > etcd-member.tar'
    risk: Remounting a failing disk read-write can cause further data loss.
sources:
  - https://man7.org/linux/man-pages/man8/mount.8.html
  - https://www.kernel.org/doc/html/latest/admin-guide/ext4.html

signatures:
  host.log.read-only:
    component: host
    title: 'Write failed: read-only file system'
    in: [kubelet.journal*, runtime.journal, etcd.log, host.kernel-log, apiserver.log]
    pattern: read-only file system|Remounting filesystem read-only
