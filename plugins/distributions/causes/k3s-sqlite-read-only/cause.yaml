cause: k3s-sqlite-read-only
component: apiserver
title: SQLite datastore is read-only
sentence: 'SQLite on {node} rejects all writes: the database is read-only'
object:
  - {file: '{path.sqlite}'}
  - {file: state.db}
messages:
  - 'attempt to write a readonly database'
why: >-
  The server starts and serves reads, but writes fail. The filesystem containing server/db is mounted read-only,
  possibly after a disk error, or the files are not writable.
impact: API reads work, but objects cannot be created, updated, or deleted.
diagnosis: The log shows a recent SQLite error about writing to a read-only database.
proof: seen apiserver.log.sqlite-read-only and seen apiserver.log.sqlite-read-only within 5 minutes
excludedBy: check apiserver.ready is healthy
supports:
  - strong: seen apiserver.log.sqlite-read-only and seen apiserver.log.sqlite-read-only within 5 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Check the mount options for server/db, and check the kernel log for disk errors.
    command: 'findmnt -T {path.data}/server/db; lsattr {path.data}/server/db; journalctl -k -p err -n 20 --no-pager'
  - text: Once server/db is writable, restart the service.
    command: 'systemctl restart {unit.kubelet}'
sources:
  - https://www.sqlite.org/rescode.html#readonly

signatures:
  apiserver.log.sqlite-read-only:
    component: apiserver
    title: SQLite datastore is read-only
    in: ['*']
    pattern: 'attempt to write a readonly database'
