cause: overlayfs-backing-fs-unsupported
component: host
title: Unsupported backing file system for overlayfs
sentence: The image file system ({subject}) on {node} does not support overlayfs
object:
  - {if: host.xfs-ftype is 0, file: '{subject}', actual: ftype=0, expected: ftype=1}
  - {file: '{path.runtime-data}'}
messages:
  - 'the backing xfs filesystem is formatted without d_type support'
  - '"overlayfs" snapshotter cannot be enabled for'
  - 'upper fs does not support RENAME_WHITEOUT'
why: >-
  overlayfs requires a backing file system with d_type (XFS with ftype=1) and whiteouts. On old XFS, ZFS with older
  kernels, NFS, or another overlay, the runtime's snapshotter fails to load, or images unpack but do not run.
impact: The runtime cannot mount image layers, so pods do not start on the node.
diagnosis: Images are stored on XFS with ftype=0, and logs show a d_type or overlay mount error in the last 3 hours.
proof:
  all:
    - host.xfs-ftype is 0
    - any:
        - seen host.log.overlay-dtype within 180 minutes
        - seen host.log.overlay-upper within 180 minutes
        - seen host.log.overlay-invalid-argument within 180 minutes
supports:
  - strong: seen host.log.overlay-dtype
  - strong: seen host.log.overlay-upper
  - hint: seen host.log.overlay-poorer
  - strong: seen host.log.overlay-invalid-argument
  - strong: host.xfs-ftype is 0
  - hint: seen host.log.unusual-file-system
prior: 0.15
decidedBy: [host.runtime-base, host.kernel-log, runtime.plugins]
steps:
  - text: Check the file system that stores the images.
    command: df -T {path.runtime-data}; xfs_info {path.runtime-data} | grep ftype; dmesg | grep -i overlay
  - text: Move the runtime data directory to ext4, or to XFS with ftype=1 (mkfs.xfs -n ftype=1).
    risk: All images are pulled again; pods on the node are down during the move
  - text: If you must stay on ZFS, use the zfs snapshotter or a newer kernel.
  - text: 'On k3s and RKE2, set "snapshotter: native" (or fuse-overlayfs) in config.yaml and restart the service.'
    command: "systemctl restart {unit.kubelet}"
    risk: The native snapshotter copies every layer and uses much more disk space.
sources:
  - https://docs.kernel.org/filesystems/overlayfs.html
  - https://github.com/containerd/containerd/blob/main/docs/snapshotters/README.md

signatures:
  host.log.overlay-dtype:
    component: host
    title: Image file system does not support d_type
    in: ['*']
    pattern: 'does not support d_type|formatted without d_type|d_type support[^\n]*not supported|Supports d_type: +false|upper fs needs to support d_type|d_type (?:is )?not supported|\bftype=0\b'

  host.log.overlay-invalid-argument:
    component: host
    title: Overlay mount failed
    in: ['*']
    pattern:
      - 'mkdir \S*/overlay2?/\S*-init/merged\S*: invalid argument'
      - 'failed to mount \S*/(?:containerd|docker|rke2|k3s)\S*tmpmounts\S*: (?:invalid argument|no such device)'
      - 'mounting type:\"overlay\"[^\n]*(?:invalid argument|no such device)'
      - 'mount source: \\*\"overlay\\*\"[^\n]*(?:invalid argument|no such device)'
      - 'error creating overlay mount to[^\n]*(?:invalid argument|no such device|too many levels)'
      - 'fstype: overlay[^\n]*err: (?:invalid argument|no such device)'

  host.log.overlay-poorer:
    component: host
    health: degraded
    title: overlayfs disabled features that the backing file system does not support
    in: ['*']
    pattern: 'overlayfs: (?:\.\.\.falling back to|upper fs does not support)|does not support RENAME_WHITEOUT'

  host.log.overlay-upper:
    component: host
    title: overlayfs is not supported on this file system
    in: ['*']
    pattern:
      - 'overlayfs: (?:filesystem on ''?[^'']*''? not supported|upper fs (?:needs|is missing|missing)|missing (?:required )?features|[Ff]ailed to clone upperpath)'
      - 'not supported as upperdir'
      - '''overlay'' (?:is )?not supported over'
      - 'not supported over (?:zfs|xfs|overlayfs|btrfs|extfs|nfs|<unknown>)'
      - 'backing file ?system is unsupported for this graph driver'
      - 'driver not supported: overlay'
      - 'snapshotter not loaded: overlayfs'
      - '[Ff]ailed to find snapshotter \\*\"overlayfs'
      - 'kernel does not support overlay'
      - 'overlayfs is not supported'
      - '[Ff]ailed to convert whiteout file[^\n]*(?:not (?:permitted|supported))'
      - '[Ff]ailed to mount overlay: (?:invalid argument|no such device)'
      - '[Cc]ould not use snapshotter overlayfs'
      - 'modprobe overlay[^\n]*(?:not found|failed)'
      - 'overlayfs\\*" snapshotter cannot be enabled'

  host.log.unusual-file-system:
    component: host
    health: degraded
    title: File system may not support overlayfs
    in: [host.units]
    pattern: '^\S+ +(?:zfs|overlay|nfs4?|fuse\S*|btrfs) +\d\S* +\d|type (?:zfs|nfs4?) |Backing Filesystem: +(?:zfs|xfs|btrfs|<unknown>|nfs)|^overlay on / type overlay'
