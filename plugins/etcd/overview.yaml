overview:
  etcd: {shows: datastore, component: etcd, order: 10}
  etcd-name: {shows: member-name, fact: etcd.flag-name}
  etcd-members: {shows: members, fact: etcd.member-names}
  etcd-leader: {shows: leader, fact: etcd.leading-metric}
  etcd-learner: {shows: learner, fact: etcd.learner-metric}
  etcd-raft-index: {shows: raft-index, fact: etcd.raft-index}
  etcd-size: {shows: database-size, fact: etcd.db-size}
  etcd-quota: {shows: quota, fact: etcd.quota}
  etcd-fsync: {shows: fsync-ms, fact: etcd.fsync-p99-ms}
  etcd-alarms: {shows: alarms, fact: etcd.alarms}
  etcd-snapshot-directories: {shows: snapshot-directories, fact: etcd.snapshot-directory}
  etcd-snapshot-time: {shows: snapshot-time, fact: etcd.snapshot-time}
  etcd-snapshot-size: {shows: snapshot-size, fact: etcd.snapshot-size}
  etcd-snapshot-verified: {shows: snapshot-verified, fact: preflight.snapshot}

facts:
  etcd.raft-index: {type: int, from: [etcd.status], section: status, pattern: '"raftIndex":(?P<value>\d+)'}
  etcd.snapshot-directory: {type: text, from: [etcd.snapshots], pattern: '^searched (?P<value>(?P<subject>/.*))'}
  etcd.snapshot-time: {type: int, from: [etcd.snapshots], pattern: '^snapshot \S+ \S+ (?P<subject>/\S+) .*time (?P<value>\d{1,11})$'}
  etcd.snapshot-size: {type: int, from: [etcd.snapshots], pattern: '^snapshot \S+ \S+ (?P<subject>/\S+) bytes (?P<value>\d+)'}
