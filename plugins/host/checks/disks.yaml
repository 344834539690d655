checks:
  host.disk-pressure:
    component: host
    title: The kubelet's own measure of the disk
    outcomes:
      - if: seen host.log.disk-pressure within 10 minutes and host.disk-used-percent at least 80
        failed: The kubelet is short of disk space and evicts pods
      - {if: seen host.log.under-disk-pressure, failed: The kubelet is short of disk space and evicts pods}
      - {if: seen host.log.disk-pressure within 2 minutes, degraded: The kubelet was short of disk space}
    otherwise: {healthy: The kubelet does not complain of the disk}

  host.disk-space:
    component: host
    title: Space on the disks
    alibi: true
    outcomes:
      - {if: host.disk-used-percent at least 90, failed: '{subject} is {host.disk-used-percent} % full'}
      - if: host.inodes-used-percent at least 95
        failed: '{subject} has used {host.inodes-used-percent} % of its inodes'
      - if: host.disk-used-percent at least 85
        degraded: '{subject} is {host.disk-used-percent} % full: the kubelet begins to delete images at 85 %'
    otherwise: {healthy: No disk that Kubernetes writes to is nearly full}

  host.filesystems:
    component: host
    title: File systems can be written
    alibi: true
    outcomes:
      - {if: host.read-only-mount exists, failed: '{subject} is mounted read-only'}
      - if: seen host.log.disk-error within 10 minutes
        failed: The kernel reports errors of a disk or its file system
    otherwise: {healthy: All are writable and without errors}

  host.kubelet-disk:
    component: host
    title: Room for the kubelet and its volumes
    outcomes:
      - if: host.kubelet-disk-available-kb below 102400
        failed: >-
          Only {host.kubelet-disk-available-kb} kB are free: below 100 MB the kubelet evicts pods whatever the
          percentage
      - if: host.kubelet-disk-available-kb below 524288
        degraded: Only {host.kubelet-disk-available-kb} kB are free
      - {if: host.kubelet-disk-available-kb exists, healthy: '{host.kubelet-disk-available-kb} kB are free'}
    otherwise: {unknown: Not known}

  host.remounted-read-only:
    component: host
    title: Nothing was remounted read-only
    outcomes:
      - if: seen host.log.remounted-read-only within 1440 minutes and host.read-only-mount exists
        failed: A file system was remounted read-only after an error
      - if: seen host.log.remounted-read-only within 1440 minutes
        degraded: >-
          A file system was remounted read-only after an error; those that Kubernetes writes to can be written now
    otherwise: {healthy: No such message}

  host.runtime-disk:
    component: host
    title: Room for images and containers
    outcomes:
      - if: host.runtime-disk-available-kb below 204800
        failed: 'Only {host.runtime-disk-available-kb} kB are free for {subject}: no image can be unpacked'
      - if: host.runtime-disk-available-kb below 1048576
        degraded: 'Only {host.runtime-disk-available-kb} kB are free for {subject}: larger images do not fit'
      - {if: host.runtime-disk-available-kb exists, healthy: '{host.runtime-disk-available-kb} kB are free'}
    otherwise: {unknown: Not known}

facts:
  host.disk-used-percent:
    type: int
    from: [host.disks]
    # Of a whole table that somebody pasted not the images, the boot partition and what lives in memory.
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
    title: Disk space and inodes where Kubernetes writes
    ask: df -h; df -i
    run: !file disks.sh
    kilobytes: 64
    anyOf: [df]
    recognise: ^(?:inodes \S+ )?\S+ +\d[\d.,]*[KMGTP]?i? +\d[\d.,]*[KMGTP]?i? +\d[\d.,]*[KMGTP]?i? +\d+% /
