facts:
  etcd.membership: {type: text, from: [etcd.records], pattern: '^membership (?P<value>alone|several|unknown)$'}

probes:
  etcd.records:
    component: etcd
    writer: control-plane
    wave: 2
    # A healthy member reports the others itself.
    when: etcd.data is present and not (etcd.health-value is "true" and etcd.leader-metric is 1)
    title: etcd members in the database and the WAL
    run: !file records.sh
    ask: ls -l {path.etcd-data}/member/snap {path.etcd-data}/member/wal
    suggest: false
    seconds: 30
    kilobytes: 8
    privilege: root
