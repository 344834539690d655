cause: k3s-sqlite-overloaded
component: apiserver
title: k3s SQLite datastore is overloaded
sentence: The state.db database on {node} is locked or too slow for compaction to finish
object:
  - {file: '{path.sqlite}'}
  - {file: state.db}
messages:
  - 'Compact failed: failed to compact to revision ...: database is locked'
  - 'Slow SQL (started: ...) (total time: ...)'
why: >-
  Old revisions are deleted every 5 minutes, in transactions limited to 5 seconds. On a slow disk, compaction fails, state.db grows, and requests slow
  down until the API times out. Some releases also stopped compacting after a database lock error.
impact: API requests slow down and eventually time out, while state.db keeps growing.
diagnosis: k3s logs database lock or compaction errors at least 3 times in 20 minutes.
supports:
  - strong: seen etcd.log.k3s-sqlite-busy 3 times within 20 minutes
prior: 0.2
decidedBy: [kubelet.journal]
steps:
  - text: Check the file sizes in server/db and the disk I/O pressure.
    command: ls -lh /var/lib/rancher/k3s/server/db; cat /proc/pressure/io
  - text: Stop k3s, back up server/db, and reclaim free space in state.db.
    command: >-
      systemctl stop k3s && cp -a /var/lib/rancher/k3s/server/db /root/k3s-db.before && sqlite3
      /var/lib/rancher/k3s/server/db/state.db 'VACUUM; PRAGMA wal_checkpoint(TRUNCATE)'; systemctl start k3s
    risk: The API is down during this step. You need free disk space of up to three times the size of state.db.
  - text: To prevent a recurrence, move server/db to a faster disk and upgrade k3s.
    command: df -h /var/lib/rancher/k3s/server/db; k3s --version
sources:
  - https://github.com/k3s-io/k3s/issues/11901
  - https://github.com/k3s-io/k3s/issues/11269
  - https://github.com/k3s-io/k3s/issues/12898

signatures:
  etcd.log.k3s-sqlite-busy:
    component: etcd
    health: degraded
    title: k3s SQLite datastore is overloaded
    in: ['*']
    pattern: '(?:error while (?:range|txn|list)|error in txn|[Cc]ompact failed|failed to (?:compact|record compact|delete revision)|building kine|starting kine backend|\bk3s(?:\[\d+\])?: [^\n]*rpc error: code = Unknown)[^\n]*(?:database is locked|transaction has already been committed or rolled back)'
