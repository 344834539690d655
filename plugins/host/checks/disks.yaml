checks:
  host.disk-pressure:
    component: host
    title: kubelet DiskPressure
    outcomes:
      - if: seen host.log.disk-pressure within 10 minutes and host.disk-used-percent at least 80
        failed: kubelet is evicting pods due to disk pressure
      - {if: seen host.log.under-disk-pressure, failed: 'kubelet is evicting pods due to disk pressure'}
      - {if: seen host.log.disk-pressure within 2 minutes, degraded: 'kubelet recently reported disk pressure'}
    otherwise: {healthy: 'kubelet reports no disk pressure'}

  host.disk-space:
    component: host
    title: Disk space
    showsHealth: true
    outcomes:
      - {if: host.disk-used-percent at least 90, failed: '{subject} is {host.disk-used-percent}% full'}
      - if: host.inodes-used-percent at least 95
        failed: '{subject} has used {host.inodes-used-percent}% of its inodes'
      - if: host.disk-used-percent at least 85
        degraded: '{subject} is {host.disk-used-percent}% full: kubelet image garbage collection starts at 85%'
    otherwise: {healthy: 'All disks used by Kubernetes have enough space'}

  host.filesystems:
    component: host
    title: Writable file systems
    showsHealth: true
    outcomes:
      - {if: host.read-only-mount exists, failed: '{subject} is mounted read-only'}
      - if: seen host.log.disk-error within 10 minutes
        failed: Kernel reports disk or file system errors
    otherwise: {healthy: 'All file systems are writable, with no errors'}

  host.kubelet-disk:
    component: host
    title: Space for the kubelet and volumes
    outcomes:
      - if: host.kubelet-disk-available-kb below 102400
        failed: >-
          Only {host.kubelet-disk-available-kb} kB of disk space is free: the kubelet and pod volumes are about to run
          out of space
      - if: host.kubelet-disk-available-kb below 524288
        degraded: Only {host.kubelet-disk-available-kb} kB free on the kubelet disk
      - {if: host.kubelet-disk-available-kb exists, healthy: '{host.kubelet-disk-available-kb} kB free on the kubelet disk'}
    otherwise: {unknown: 'No data on disk space for the kubelet and volumes'}

  host.remounted-read-only:
    component: host
    title: Read-only remounts
    outcomes:
      - if: seen host.log.remounted-read-only within 1440 minutes and host.read-only-mount exists
        failed: A file system was remounted read-only after an error
      - if: seen host.log.remounted-read-only within 1440 minutes
        degraded: A file system was remounted read-only after an error; those used by Kubernetes are currently writable
    otherwise: {healthy: 'No read-only remounts logged'}

  host.runtime-disk:
    component: host
    title: Space for images and containers
    outcomes:
      - if: host.runtime-disk-available-kb below 204800
        failed: 'Only {host.runtime-disk-available-kb} kB free for {subject}: images cannot be unpacked'
      - if: host.runtime-disk-available-kb below 1048576
        degraded: 'Only {host.runtime-disk-available-kb} kB free for {subject}: large images will not fit'
      - {if: host.runtime-disk-available-kb exists, healthy: '{host.runtime-disk-available-kb} kB free on the runtime disk'}
    otherwise: {unknown: 'No data on disk space for images and containers'}

facts:
  host.disk-used-percent:
    type: int
    from: [host.disks]
    # In a full pasted table, skip images, the boot partition and in-memory filesystems.
    pattern: '^(?:/\S*: [^\s:]+|/dev/(?:[a-km-rt-z]|s[a-qs-z])[^\s:]*|overlay|[a-z][^\s:/]*/[^\s:]*) +\d\S* +\d\S* +\d\S* +(?P<value>\d+)% +(?P<subject>/(?:[^\sbmr]\S*|b[^\so]\S*|m[^\se]\S*|r[^\su]\S*)?)$'
  host.etcd-disk-available-kb:
    type: int
    from: [host.disks]
    pattern: '^{path.etcd-data}: \S+ +\d+ +\d+ +(?P<value>\d+) '
  host.etcd-disk-used-percent:
    type: int
    from: [host.disks]
    pattern: '^{path.etcd-data}: \S+ +\d+ +\d+ +\d+ +(?P<value>\d+)%'
  host.etcd-inodes-used-percent:
    type: int
    from: [host.disks]
    pattern: '^inodes {path.etcd-data}: \S+ +\d+ +\d+ +\d+ +(?P<value>\d+)%'
  host.filesystem:
    type: text
    from: [host.disks]
    pattern: ^\S+ (?P<subject>/\S*) (?P<value>\S+) r[ow][, ]
    section: mounts
  host.inodes-used-percent:
    type: int
    from: [host.disks]
    pattern: '^inodes \S+: \S+ +\d\S* +\d\S* +\d\S* +(?P<value>\d+)% +(?P<subject>/(?:[^\sbms]\S*)?)$'
  host.kubelet-disk-available-kb:
    type: int
    from: [host.disks]
    pattern: '^{path.kubelet}: \S+ +\d+ +\d+ +(?P<value>\d+) '
  host.read-only-mount:
    type: text
    from: [host.disks]
    pattern: ^\S+ (?P<subject>/\S*) \S+ (?:\S*,)?(?P<value>ro|emergency_ro|shutdown)[, ]
    section: mounts
  host.runtime-disk-available-kb:
    type: int
    from: [host.disks]
    pattern: '^(?P<subject>/var/lib/(?:containerd|containers|docker)): \S+ +\d+ +\d+ +(?P<value>\d+) '

probes:
  host.disks:
    component: host
    writer: root
    title: Disk and inode usage of Kubernetes paths
    ask: df -h; df -i
    run: !file disks.sh
    kilobytes: 64
    anyOf: [df]
    recognize: ^(?:inodes \S+ )?\S+ +\d[\d.,]*[KMGTP]?i? +\d[\d.,]*[KMGTP]?i? +\d[\d.,]*[KMGTP]?i? +\d+% /
