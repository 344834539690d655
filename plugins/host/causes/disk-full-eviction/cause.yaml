cause: disk-full-eviction
component: host
title: Node disk is full or nearly full (DiskPressure)
sentence: 'A disk on {node} is full or nearly full: the kubelet evicts pods or cannot write'
object:
  - if: host.largest-file-mb exists
    file: '{subject}'
    actual: '{host.largest-file-mb} MB'
    sentence: 'Disk {host.fullest-mount} on {node} is {host.fullest-percent}% full: {subject} takes {host.largest-file-mb} MB'
  - {mount: '{subject}', actual: '{host.disk-used-percent}%'}
  - {resource: disk}
messages:
  - 'The node was low on resource: ephemeral-storage'
  - 'The node had condition: [DiskPressure]'
  - 'no space left on device'
  - 'failed to garbage collect required amount of images'
why: >-
  Below 10% free space (15% for images), the kubelet deletes images and evicts pods, except static and other critical
  pods. New pods are rejected.
impact: Pods are evicted from the node, and new ones are rejected. It reports DiskPressure.
diagnosis: 'A disk is at least 90% full (or 80% if the kubelet logged disk pressure in the last 10 minutes).'
proof:
  any:
    - seen host.log.disk-pressure within 10 minutes and given host.disk-used-percent at least 80
    - host.disk-used-percent at least 90 and not host.etcd-disk-used-percent at least 99
excludedBy:
  any:
    - host.etcd-disk-used-percent at least 99
    # The eviction threshold is configurable (5% in k3s), and the kubelet does not watch every disk.
    - all:
        - host.disk-used-percent at least 90 and every host.disk-used-percent below 95
        - not seen host.log.disk-pressure ever and not seen host.log.no-space-for-pods ever
supports:
  - strong: seen host.log.disk-pressure within 2 minutes
  - strong: seen host.log.no-space-for-pods within 2 minutes
  - moderate: host.disk-used-percent at least 85
  - hint: host.large-file-mb exists
  - hint: runtime.churning-pod-count at least 3
prior: 0.3
explains: [kubelet]
decidedBy: [host.disks]
steps:
  - text: Find what is using the disk space.
    command: df -h; du -xh --max-depth=2 /var | sort -h | tail -20
  - text: Delete unused images and old journald logs.
    command: crictl rmi --prune; journalctl --vacuum-size=200M
    risk: Images are pulled again when needed; never modify {path.etcd-data}
  - text: After freeing space, wait five minutes for DiskPressure to clear.
sources: [https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/]

facts:
  host.disposable-file:
    type: text
    from: [host.large-files]
    # Below 15% of free space, the kubelet would keep evicting pods.
    pattern: '^(?:log|dump) (?P<subject>\S+) takes (?P<value>\d+ MB) .* would have (?:1[5-9]|[2-9]\d|100)% free'
  host.fullest-mount: {type: text, from: [host.large-files], pattern: '\A.*%\) of (?P<value>\S+), which'}
  host.fullest-percent: {type: int, from: [host.large-files], pattern: '\A.* which is (?P<value>\d+)% full'}
  host.large-file-mb: {type: int, from: [host.large-files], pattern: '^\w+ (?P<subject>\S+) takes (?P<value>\d+) MB'}
  # A file below a tenth of the disk is not what fills it.
  host.largest-file-mb: {type: int, from: [host.large-files], pattern: '\A\w+ (?P<subject>\S+) takes (?P<value>\d+) MB \(\d{2,3}%'}

probes:
  host.large-files:
    component: host
    writer: root
    wave: 2
    when: host.disk-used-percent at least 80
    title: Largest files on the fullest disk
    ask: find / -xdev -type f -size +500M -exec du -m {} +
    suggest: false
    run: !file large-files.sh
    privilege: root
    seconds: 12
    kilobytes: 8

signatures:
  host.log.no-space-for-pods:
    component: host
    title: 'kubelet or runtime write failed: no space left'
    pattern: '/var/(?:lib/(?:kubelet|containerd|containers|docker)|log/pods)/\S*: no space left on device'
