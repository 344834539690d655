# Not confirmed in a k3s report: either text after "building kine" or "failed to setup db", which come from its source.
cause: k3s-sqlite-damaged
component: apiserver
title: k3s SQLite datastore is corrupted
sentence: state.db on {node} is corrupted
object:
  - {file: '{path.sqlite}', actual: invalid}
  - {file: state.db, actual: invalid}
messages:
  - 'database disk image is malformed'
  - 'failed to ping connection: file is not a database'
why: >-
  A single k3s server stores all cluster data in one SQLite file. A power loss, full disk, or failing SD card can make
  it unreadable and take the API down. k3s does not snapshot this file.
impact: API requests fail or k3s does not start, so the cluster cannot be managed.
diagnosis: The k3s log shows a recent SQLite database corruption error.
proof: seen etcd.log.k3s-sqlite-damaged and seen etcd.log.k3s-sqlite-damaged within 10 minutes
supports:
  - strong: seen etcd.log.k3s-sqlite-damaged within 10 minutes
prior: 0.5
decidedBy: [kubelet.journal]
steps:
  - text: Stop k3s, back up server/db, and check dmesg for disk errors.
    command: >-
      systemctl stop k3s && cp -a {path.data}/server/db /root/k3s-db.damaged; dmesg | grep -iE 'I/O error|fs
      error'
    risk: The API is unavailable; running pods are not affected.
  - text: >-
      If you have no good backup, install sqlite3 and recover the readable data into new.db. The integrity check must
      return ok.
    command: >-
      cd {path.data}/server/db && umask 077 && sqlite3 state.db .recover | sqlite3 new.db && sqlite3 new.db
      'PRAGMA integrity_check'
  - text: Replace state.db with new.db (the recovered file or your renamed backup).
    command: >-
      cd {path.data}/server/db && test -s new.db && [ "$(sqlite3 new.db 'PRAGMA integrity_check')" = ok ] &&
      test -d /root/k3s-db.damaged && rm -f state.db-wal
      state.db-shm && mv new.db state.db && systemctl start k3s
    risk: After the restore, Kubernetes objects may be missing or outdated.
sources:
  - https://docs.k3s.io/datastore/backup-restore
  - https://www.sqlite.org/recovery.html
  - https://github.com/k3s-io/k3s/issues/2623
  - https://github.com/k3s-io/k3s/issues/9787

signatures:
  etcd.log.k3s-sqlite-damaged:
    component: etcd
    title: k3s SQLite datastore is corrupted
    in: ['*']
    pattern: '{term.kine-operation}[^\n]*(?:database disk image is malformed|file is not a database)'

terms:
  kine-operation:
    - 'error while (?:range|txn|list)'
    - 'error in txn'
    - '[Cc]ompact failed'
    - 'failed to (?:compact|record compact|delete revision)'
    - 'failed to setup db'
    - '[Ff]ailed to ping (?:database )?connection'
    - 'building kine'
    - 'starting kine backend'
    - '\bk3s(?:\[\d+\])?: [^\n]*rpc error: code = Unknown'
