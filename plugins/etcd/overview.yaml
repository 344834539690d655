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

facts:
  etcd.raft-index: {type: int, from: [etcd.status], section: status, pattern: '"raftIndex":(?P<value>\d+)'}
