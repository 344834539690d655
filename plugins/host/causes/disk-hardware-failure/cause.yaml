cause: disk-hardware-failure
component: host
title: Disk is failing (I/O errors)
sentence: A disk on {node} returns I/O errors
object: {resource: disk}
messages:
  - 'critical medium error, dev'
  - 'blk_update_request: I/O error, dev'
  - 'Unrecovered read error'
why: >-
  The drive, its cable, or the VM's backing storage returns errors. Any process that accesses a bad block crashes or
  hangs. Most often this is etcd, which then loses quorum, so it looks like an etcd problem.
impact: Processes that use the disk crash or hang. etcd is most often affected and may lose quorum.
diagnosis: >-
  Logs show disk hardware errors or "input/output error" in the last 24 hours. SMART failures and SIGBUS crashes are
  supporting evidence.
supports:
  - strong: seen host.log.disk-hardware within 1440 minutes
  - strong: seen host.log.input-output within 1440 minutes
  - moderate: seen host.log.smart
  - moderate: seen host.log.bus-error
contradicts:
  - strong: seen host.log.card
prior: 0.3
decidedBy: [host.kernel-log, host.storage, host.disks]
steps:
  - text: Check the kernel log for disk errors.
    command: journalctl -k --no-pager | grep -iE 'i/o error|medium error|unrecovered|ata[0-9].*failed|nvme' | tail -n 40
  - text: Check the drive's SMART data.
    command: smartctl -a /dev/sda
  - text: Back up etcd while the data is readable, replace the disk, and rejoin the member.
    command: etcdctl snapshot save /root/etcd.db
    risk: 'Reads can cause a failing disk to fail completely: copy critical data first.'
sources:
  - https://www.kernel.org/doc/html/latest/admin-guide/ext4.html
  - https://www.smartmontools.org/wiki/FAQ
  - https://etcd.io/docs/latest/op-guide/recovery/

signatures:
  # Skip errors systemd is "ignoring": a cgroup returns the same error.
  host.log.input-output:
    component: host
    title: File read or write failed with an I/O error
    in: ['*']
    pattern: '(?:(?:[^ag\d]|[^t]a|[^ ]data|[^r]ing|[^n]g|[^p\d]\d+): |^)[Ii]nput/output error\b'

  host.log.smart:
    component: host
    title: SMART reports a failing drive
    in: ['*']
    pattern: 'SMART overall-health self-assessment test result: FAILED|(?:Current_Pending_Sector|Offline_Uncorrectable|Reallocated_Sector_Ct)\s.*\s[1-9]\d*$|Currently unreadable \(pending\) sectors|Device: /dev/\S+[^\n]*(?:unreadable|uncorrectable|FAILED SMART)'

  host.log.bus-error:
    component: host
    health: degraded
    title: Process crashed on an unreadable memory page (SIGBUS)
    in: ['*']
    pattern: '(?i)\bSIGBUS\b|status=7/BUS|\bbus error\b'
