checks:
  host.block-devices:
    component: host
    title: Disks can be written
    outcomes:
      - if:
          any:
            - host.block-read-only[sd*] is 1
            - host.block-read-only[nvme*] is 1
            - host.block-read-only[vd*] is 1
            - host.block-read-only[xvd*] is 1
            - host.block-read-only[dm-*] is 1
        degraded: 'The device {subject} is read-only: a storage array, or the kernel, protects it'
      - if: host.block-state in [offline, blocked, transport-offline, dead]
        failed: The disk {subject} is {host.block-state}
      - {if: host.block-read-only exists, healthy: All are}
    otherwise: {unknown: Not known}

  host.configuration-storage:
    component: host
    title: The cluster's configuration survives a reboot
    outcomes:
      - if: host.data-kind[{path.kubernetes}] in [tmpfs, ramfs]
        degraded: '{path.kubernetes} is in memory: certificates and manifests are gone after a reboot'
      - {if: host.data-kind exists, healthy: It does}
    otherwise: {unknown: Not known}

  host.etcd-storage:
    component: host
    title: etcd's data lie on a local disk
    outcomes:
      - if: host.data-kind[{path.etcd-data}] in [nfs, nfs4, cifs, smb3, fuse.sshfs, fuse.glusterfs, glusterfs, ceph, 9p, fuse.s3fs]
        degraded: '{path.etcd-data} is on {host.data-kind}: etcd loses its leader whenever the network is slow'
      - if: host.data-kind[{path.etcd-data}] in [tmpfs, ramfs]
        degraded: '{path.etcd-data} is in memory ({host.data-kind}): the cluster is gone after a reboot'
      - {if: 'host.data-kind[{path.etcd-data}] exists', healthy: 'On {host.data-kind}'}
      - {if: host.data-kind exists, healthy: No etcd here}
    otherwise: {unknown: Not known}

  host.huge-pages:
    component: host
    title: Huge pages leave memory for the rest
    outcomes:
      - if: host.huge-pages-percent at least 60
        degraded: '{host.huge-pages-percent} % of the memory are set aside as huge pages: nothing else can use them'
      - {if: host.huge-pages-percent exists, healthy: '{host.huge-pages-percent} % are set aside'}
    otherwise: {unknown: Not known}

  host.image-mounts:
    component: host
    title: Rights of programs in images are kept
    outcomes:
      - if:
          any:
            - host.data-options[{path.runtime-data}] matches "(?:^|,)nosuid(?:,|$)"
            - host.data-options[/var/lib/containers] matches "(?:^|,)nosuid(?:,|$)"
            - host.data-options[/var/lib/docker] matches "(?:^|,)nosuid(?:,|$)"
        degraded: '{subject} is mounted nosuid: sudo, ping and the like fail in containers'
      - {if: host.data-options exists, healthy: They are}
    otherwise: {unknown: Not known}

  host.kubelet-storage:
    component: host
    title: The kubelet's data survive a reboot
    outcomes:
      - if: host.data-kind[{path.kubelet}] in [tmpfs, ramfs, nfs, nfs4, cifs, smb3, fuse.sshfs, fuse.glusterfs, glusterfs, ceph, 9p, fuse.s3fs]
        degraded: '{path.kubelet} is on {host.data-kind}: its certificate and its volumes are lost or hang'
      - {if: 'host.data-kind[{path.kubelet}] exists', healthy: 'On {host.data-kind}'}
      - {if: host.data-kind exists, healthy: No kubelet here}
    otherwise: {unknown: Not known}

  host.memory-modules:
    component: host
    title: Memory modules without errors
    outcomes:
      - if: host.memory-uncorrected above 0
        degraded: '{subject} counted {host.memory-uncorrected} errors of memory that could not be corrected'
      - {if: host.data-mount exists, healthy: None was counted}
    otherwise: {unknown: Not known}

  host.program-mounts:
    component: host
    title: Programs in containers may be executed
    outcomes:
      - if:
          any:
            - host.data-options[{path.runtime-data}] matches "(?:^|,)noexec(?:,|$)"
            - host.data-options[/var/lib/containers] matches "(?:^|,)noexec(?:,|$)"
            - host.data-options[/var/lib/docker] matches "(?:^|,)noexec(?:,|$)"
        failed: '{subject} is mounted noexec: no program of a container can start (permission denied)'
      - if: host.data-options[{path.cni-programs}] matches "(?:^|,)noexec(?:,|$)"
        failed: '{subject} is mounted noexec: the runtime cannot call the network plugins'
      - {if: host.data-options exists, healthy: They may}
    otherwise: {unknown: Not known}

  host.raid:
    component: host
    title: Arrays are whole
    outcomes:
      - {if: host.raid is degraded, degraded: '{subject} has lost a disk'}
      - {if: host.data-mount exists, healthy: 'All, or there is none'}
    otherwise: {unknown: Not known}

  host.swap-later:
    component: host
    title: Swap stays off after a reboot
    outcomes:
      - if: host.swap-later exists and host.swap-total-kb is 0 and not kubelet.fail-swap-on is false
        degraded: >-
          Swap is off now, but {host.swap-later} turns {subject} on at the next boot: the kubelet will not start then
      - {if: host.swap-later-looked is true, healthy: Nothing turns it on}
    otherwise: {unknown: Not known}

  host.swap-used:
    component: host
    title: Swap is not full
    outcomes:
      - if: host.swap-used-percent at least 90
        degraded: '{host.swap-used-percent} % of the swap are used: memory has run out'
      - {if: host.huge-pages-percent exists, healthy: 'It is not, or there is none'}
    otherwise: {unknown: Not known}

  host.volume-mounts:
    component: host
    title: Programs in volumes may be executed
    outcomes:
      - if: host.data-options[{path.kubelet}] matches "(?:^|,)noexec(?:,|$)"
        degraded: '{path.kubelet} is mounted noexec: programs in emptyDir volumes do not start'
      - {if: 'host.data-options[{path.kubelet}] exists', healthy: They may}
      - {if: host.data-options exists, healthy: No kubelet here}
    otherwise: {unknown: Not known}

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
  host.load-per-processor: {type: real, from: [host.storage], pattern: '^load-per-processor (?P<value>[\d.]+)$'}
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
    title: 'Disks: which hold Kubernetes'' data, and their state'
    ask: lsblk -o NAME,SIZE,RO,STATE,MOUNTPOINT; dmesg | grep -i 'i/o error'
    run: !file storage.sh
    kilobytes: 32
