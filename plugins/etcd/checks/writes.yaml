facts:
  etcd.fsync-now-ms: {type: real, from: [etcd.writes], pattern: '^fsync-now (?P<value>[0-9.]+) ms in [0-9]+ writes'}
  etcd.fsync-stuck: {type: int, from: [etcd.writes], pattern: '^fsync-stuck (?P<value>[0-9]+) pending'}

probes:
  etcd.writes:
    component: etcd
    suggest: false
    writer: control-plane
    title: Current etcd write latency
    lane: etcd-writes
    wave: 2
    ask: curl -s http://127.0.0.1:2381/metrics | grep etcd_disk_wal_fsync
    run: !file writes.sh
    seconds: 14
    kilobytes: 4
    anyOf: [curl]
