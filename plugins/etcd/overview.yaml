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
  etcd-version: {shows: setting, name: etcd, fact: etcd.version, upgradeChanges: [etcd]}
  etcd-flags: {shows: settings, name: etcd, fact: etcd.tunable, upgradeChanges: ['etcd *initial-corrupt-check', 'etcd *watch-progress-notify-interval'], complete: true}

facts:
  etcd.raft-index: {type: int, from: [etcd.status], section: status, pattern: '"raftIndex":(?P<value>\d+)'}
  # Numbers, durations and booleans: other values belong to one member or may be secret.
  etcd.tunable:
    type: text
    from: [etcd.manifest]
    section: '*/etcd.yaml'
    pattern: '^ +- ["\x27]?(?P<subject>--[a-z0-9-]+)=(?P<value>true|false|-?\d{1,12}(?:\.\d+)?(?:[hms][\dms]{0,6})?)["\x27]? *(?:#.*)?$'
