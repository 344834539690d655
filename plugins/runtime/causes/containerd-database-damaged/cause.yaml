cause: containerd-database-damaged
component: runtime
title: containerd database is corrupted
sentence: containerd on {node} cannot open its database, meta.db
object: {file: '{path.runtime-data}/io.containerd.metadata.v1.bolt/meta.db', actual: invalid, expected: valid}
messages:
  - 'failed to load plugin ... invalid database'
  - 'panic: invalid freelist page'
why: >-
  containerd stores image and container metadata in one file, meta.db. A power loss or a full disk can corrupt it; containerd's internal services then
  fail to load, although the unit is active.
impact: >-
  containerd cannot manage images or containers, although its unit is active. The node is NotReady and no pods can
  start.
diagnosis: >-
  containerd logs "invalid database", "checksum error" or "file size too small" while loading plugins, and the CRI
  plugin status is not ok.
proof: seen runtime.log.database-invalid and runtime.cri-plugin is not ok
supports:
  - strong: seen runtime.log.database-invalid
prior: 0.1
decidedBy: [runtime.journal, runtime.plugins]
steps:
  - text: Rename the containerd data directory and reboot the node.
    command: systemctl stop {unit.kubelet} containerd && mv {path.runtime-data} {path.runtime-data}.damaged && reboot
    risk: All pods on the node stop, and all images must be pulled again
sources: ['https://github.com/containerd/containerd/blob/main/docs/ops.md']

# A damaged page makes bbolt panic while it loads the free list, with one of many messages.
signatures:
  runtime.log.database-invalid:
    component: runtime
    title: containerd cannot open its database
    in: [runtime.journal]
    pattern: 'failed to load plugin[^\n]*(?:invalid database|checksum error|file size too small)|\bb?bolt\.\(\*DB\)\.loadFreelist\(|panic: invalid freelist page'
