checks:
  host.images-file-system:
    component: host
    title: File system of the images
    outcomes:
      - {if: host.xfs-ftype is 0, failed: '{subject} is an XFS made with ftype=0: overlayfs cannot work there'}
      - if: host.images-file-system in [zfs, nfs, overlayfs, fuseblk, msdos, vfat]
        degraded: '{subject} is on {host.images-file-system}: overlayfs may not work there'
      - {if: host.images-file-system exists, healthy: '{host.images-file-system}'}
    otherwise: {unknown: Not known}

  host.runc:
    component: host
    title: runc starts
    outcomes:
      - if: host.runc-symbol-missing exists
        failed: libseccomp has no {host.runc-symbol-missing}, which runc needs
    otherwise: {healthy: Nothing against it}

facts:
  host.images-file-system:
    type: text
    from: [host.runtime-base]
    pattern: ^file-system (?P<subject>/\S+) (?P<value>\S+)
  host.runc-symbol-missing:
    type: text
    from: [host.runtime-base]
    pattern: 'undefined symbol: (?P<value>seccomp_\w+)'
    section: runc
  host.xfs-ftype: {type: int, from: [host.runtime-base], pattern: '^xfs (?P<subject>/\S+) ftype=(?P<value>[01])'}

probes:
  host.runtime-base:
    component: host
    writer: root
    title: 'What containers stand on: file system of the images, runc'
    ask: runc --version; findmnt -T {path.runtime-data}
    run: !file runtime-base.sh
    kilobytes: 16
