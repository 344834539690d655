cause: containerd-image-content-missing
component: runtime
title: Image layer or snapshot is missing from the containerd store
sentence: 'An image in containerd on {node} is missing some of its data'
object: {file: '{path.runtime-data}'}
messages:
  - 'failed to get reader from content store'
  - 'content digest sha256:...: not found'
  - 'parent snapshot ... does not exist'
why: >-
  A layer or snapshot was lost to a power failure during a write, manual disk cleanup, or garbage collection. The image
  is still listed, so it is not pulled again, and every container created from it fails.
impact: New containers that use the affected image fail on this node, typically with CreateContainerError.
diagnosis: Logs from the last 30 minutes report a missing image blob, content digest or snapshot.
proof: seen runtime.log.content-missing and seen runtime.log.content-missing within 30 minutes
supports:
  - strong: seen runtime.log.content-missing
prior: 0.3
explains: [static-pods, cni, kube-proxy, tigera-operator]
decidedBy: [runtime.journal, runtime.images]
steps:
  - text: List incomplete images in containerd.
    command: ctr -n k8s.io images check | grep -v ' complete'
  - text: Remove the affected image and pull it again.
    command: crictl rmi {your.image} && crictl pull {your.image}
    risk: Containers that use the image keep running.
  - text: If many images are incomplete, check for disk errors first.
    command: journalctl -k --no-pager | grep -iE 'i/o error|ext4-fs error|xfs'
sources:
  - https://github.com/containerd/containerd/issues/10457
  - https://github.com/containerd/containerd/issues/12302
  - https://github.com/containerd/containerd/issues/3369

signatures:
  runtime.log.content-missing:
    component: runtime
    title: Image layer or snapshot is missing
    in: ['*']
    pattern:
      - '[Ff]ailed to get reader from content store: '
      - 'content digest sha256:[0-9a-f]+: not found'
      - 'blob not found: not found'
      - 'blob sha256:[0-9a-f]+[^\n]{0,120}: not found'
      - 'parent snapshot \S+ does not exist: not found'
      - 'missing parent \\*"[^"\\]*\\*" bucket: not found'
      - '[Ff]ailed to stat parent: stat \S*/snapshots/'
      - 'snapshot \S+ does not exist: not found'
      - 'which reports content size of zero'
      - 'sha256:[0-9a-f]{64} +incomplete \(\d+/\d+\)'
