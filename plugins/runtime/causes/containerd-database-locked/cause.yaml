cause: containerd-database-locked
component: runtime
title: containerd database is locked by another process
sentence: containerd database is locked by another process
object: {file: '{path.runtime-data}/io.containerd.metadata.v1.bolt/meta.db'}
messages:
  - 'waiting for response from boltdb open'
why: >-
  Only one containerd instance can use a data directory ("root") at a time. A second instance, often started manually,
  makes the service hang before it creates its socket.
impact: containerd never finishes starting and creates no socket. The node is NotReady and no pods can start.
diagnosis: The containerd unit is stuck in activating and logs "waiting for response from boltdb open".
proof: seen runtime.log.database-locked and runtime.unit-active is activating
supports:
  - strong: seen runtime.log.database-locked
decidedBy: [runtime.units]
steps:
  - text: Find and stop the process that holds the lock on meta.db.
    command: 'lslocks | grep meta.db'
sources:
  - https://github.com/containerd/containerd/blob/main/docs/ops.md

signatures:
  runtime.log.database-locked:
    component: runtime
    title: 'containerd cannot lock its database'
    in: [runtime.journal]
    pattern: 'waiting for response from boltdb open'
