checks:
  host.block-devices:
    component: host
    title: Block devices
    outcomes:
      - if:
          any:
            - host.block-read-only[sd*] is 1
            - host.block-read-only[nvme*] is 1
            - host.block-read-only[vd*] is 1
            - host.block-read-only[xvd*] is 1
            - host.block-read-only[dm-*] is 1
        degraded: 'Device {subject} is read-only: write-protected by a storage array or the kernel'
      - if: host.block-state in [offline, blocked, transport-offline, dead]
        failed: Disk {subject} is {host.block-state}
      - {if: host.block-read-only exists, healthy: 'All disks are writable'}
    otherwise: {unknown: 'No data on block devices'}

  host.configuration-storage:
    component: host
    title: Cluster configuration storage
    outcomes:
      - if: host.data-kind[{path.kubernetes}] in [tmpfs, ramfs]
        degraded: '{path.kubernetes} is in memory: certificates and manifests will be lost on reboot'
      - {if: host.data-kind exists, healthy: 'Cluster configuration is on persistent storage'}
    otherwise: {unknown: 'No data on where the cluster configuration is stored'}

  host.etcd-storage:
    component: host
    title: etcd data storage
    outcomes:
      - if: host.data-kind[{path.etcd-data}] in [nfs, nfs4, cifs, smb3, fuse.sshfs, fuse.glusterfs, glusterfs, ceph, 9p, fuse.s3fs]
        degraded: '{path.etcd-data} is on {host.data-kind}: etcd loses its leader whenever the network is slow'
      - if: host.data-kind[{path.etcd-data}] in [tmpfs, ramfs]
        degraded: '{path.etcd-data} is in memory ({host.data-kind}): cluster data will be lost on reboot'
      - {if: 'host.data-kind[{path.etcd-data}] exists', healthy: 'Data is stored on {host.data-kind}'}
      - {if: host.data-kind exists, healthy: 'No etcd on this node'}
    otherwise: {unknown: 'No data on the storage used by etcd'}

  host.huge-pages:
    component: host
    title: Huge pages
    outcomes:
      - if: host.huge-pages-percent at least 60
        degraded: '{host.huge-pages-percent}% of memory is reserved for huge pages and unavailable for other use'
      - {if: host.huge-pages-percent exists, healthy: 'Huge pages reserve {host.huge-pages-percent}% of memory'}
    otherwise: {unknown: 'No data on huge pages'}

  host.image-mounts:
    component: host
    title: setuid support in containers
    outcomes:
      - if:
          any:
            - host.data-options[{path.runtime-data}] matches "(?:^|,)nosuid(?:,|$)"
            - host.data-options[/var/lib/containers] matches "(?:^|,)nosuid(?:,|$)"
            - host.data-options[/var/lib/docker] matches "(?:^|,)nosuid(?:,|$)"
        degraded: '{subject} is mounted nosuid: sudo, ping and similar tools fail in containers'
      - {if: host.data-options exists, healthy: 'Image storage is not mounted nosuid'}
    otherwise: {unknown: 'No data on whether setuid works in container images'}

  host.kubelet-storage:
    component: host
    title: kubelet data storage
    outcomes:
      - if: host.data-kind[{path.kubelet}] in [tmpfs, ramfs, nfs, nfs4, cifs, smb3, fuse.sshfs, fuse.glusterfs, glusterfs, ceph, 9p, fuse.s3fs]
        degraded: >-
          {path.kubelet} is on {host.data-kind}: the kubelet certificate and volumes can be lost, or access can hang
      - {if: 'host.data-kind[{path.kubelet}] exists', healthy: 'Data is stored on {host.data-kind}'}
      - {if: host.data-kind exists, healthy: 'No kubelet on this node'}
    otherwise: {unknown: 'No data on the storage used by the kubelet'}

  host.memory-modules:
    component: host
    title: Memory module errors
    outcomes:
      - if: host.memory-uncorrected above 0
        degraded: 'Uncorrectable memory errors on {subject}: {host.memory-uncorrected}'
      - {if: host.data-mount exists, healthy: 'No uncorrectable memory errors recorded'}
    otherwise: {unknown: 'No data on memory module errors'}

  host.program-mounts:
    component: host
    title: noexec on runtime and CNI directories
    outcomes:
      - if:
          any:
            - host.data-options[{path.runtime-data}] matches "(?:^|,)noexec(?:,|$)"
            - host.data-options[/var/lib/containers] matches "(?:^|,)noexec(?:,|$)"
            - host.data-options[/var/lib/docker] matches "(?:^|,)noexec(?:,|$)"
        failed: '{subject} is mounted noexec: container binaries cannot run (permission denied)'
      - if: host.data-options[{path.cni-programs}] matches "(?:^|,)noexec(?:,|$)"
        failed: '{subject} is mounted noexec: the runtime cannot run CNI plugins'
      - {if: host.data-options exists, healthy: 'No noexec mount blocks container or CNI binaries'}
    otherwise: {unknown: 'No data on whether container binaries can run'}

  host.raid:
    component: host
    title: RAID arrays
    outcomes:
      - {if: host.raid is degraded, degraded: 'Array {subject} is degraded: a disk is missing'}
      - {if: host.data-mount exists, healthy: 'No degraded RAID arrays'}
    otherwise: {unknown: 'No data on RAID arrays'}

  host.swap-later:
    component: host
    title: Swap after reboot
    outcomes:
      - if: host.swap-later exists and host.swap-total-kb is 0 and not kubelet.fail-swap-on is false
        degraded: >-
          Swap is off, but {host.swap-later} enables {subject} at the next boot: the kubelet will then fail to start
      - {if: host.swap-later-looked is true, healthy: 'Nothing re-enables swap at boot'}
    otherwise: {unknown: 'No data on whether swap will be on after a reboot'}

  host.swap-used:
    component: host
    title: Swap usage
    outcomes:
      - if: host.swap-used-percent at least 90
        degraded: 'Swap is {host.swap-used-percent}% full: the node is out of memory'
      - {if: host.huge-pages-percent exists, healthy: 'Swap is off or has free space'}
    otherwise: {unknown: 'No data on swap usage'}

  host.volume-mounts:
    component: host
    title: noexec on the kubelet directory
    outcomes:
      - if: host.data-options[{path.kubelet}] matches "(?:^|,)noexec(?:,|$)"
        degraded: '{path.kubelet} is mounted noexec: binaries in emptyDir volumes cannot run'
      - {if: 'host.data-options[{path.kubelet}] exists', healthy: 'The kubelet directory is not mounted noexec'}
      - {if: host.data-options exists, healthy: 'No kubelet on this node'}
    otherwise: {unknown: 'No data on whether binaries in volumes can run'}

facts:
  host.block-read-only:
    type: int
    from: [host.storage]
    pattern: ^block-device (?P<subject>\S+) read-only (?P<value>[01])
  host.block-state:
    type: text
    from: [host.storage]
    pattern: ^block-device (?P<subject>\S+) read-only [01] state (?P<value>\S+)
  host.data-kind: {type: text, from: [host.storage], pattern: '^held (?P<subject>\S+) \S+ (?P<value>\S+) '}
  host.data-mount: {type: text, from: [host.storage], pattern: '^held (?P<subject>\S+) (?P<value>\S+) '}
  host.data-options: {type: text, from: [host.storage], pattern: '^held (?P<subject>\S+) \S+ \S+ (?P<value>\S+)$'}
  host.huge-pages-percent: {type: int, from: [host.storage], pattern: '^huge-pages-percent (?P<value>\d+)$'}
  host.load-per-cpu: {type: real, from: [host.storage], pattern: '^load-per-\w+ (?P<value>[\d.]+)$'}
  host.memory-uncorrected:
    type: int
    from: [host.storage]
    pattern: ^memory-controller (?P<subject>\S+) uncorrected (?P<value>\d+)
  host.raid: {type: text, from: [host.storage], pattern: '^raid (?P<subject>\S+) (?P<value>\S+)$'}
  host.swap-later: {type: text, from: [host.storage], pattern: '^swap-later (?P<subject>\S+) (?P<value>\S+)$'}
  host.swap-later-looked: {type: bool, from: [host.storage], pattern: '^swap-later-looked (?P<value>yes)$'}
  host.swap-used-percent: {type: int, from: [host.storage], pattern: '^swap-used-percent (?P<value>\d+)$'}

probes:
  host.storage:
    component: host
    writer: root
    title: Kubernetes data disks and their status
    composed: '^(?:[a-z]+-)+[a-z]+ '
    ask: lsblk -o NAME,SIZE,RO,STATE,MOUNTPOINT; dmesg | grep -i 'i/o error'
    run: !file storage.sh
    kilobytes: 32
