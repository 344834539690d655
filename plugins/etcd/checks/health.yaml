checks:
  etcd.answering:
    component: etcd
    title: etcd answers
    alibi: true
    state: true
    outcomes:
      - if: etcd.health-value is "true" or etcd.endpoint-healthy is true
        healthy: The member says that it is healthy
      - if: {any: [etcd.health-value is "false", etcd.endpoint-healthy is false and not etcd.health-error exists]}
        failed: The member says that it is not healthy
      - if: etcd.health-error exists and (etcd.manifest-file is present or etcd.data is present)
        failed: 'Nothing answers on its health port: {etcd.health-error}'
    otherwise: {unknown: It was not asked}

  etcd.cluster-id:
    component: etcd
    title: All members are of one cluster
    outcomes:
      - if: seen etcd.log.cluster-id within 10 minutes
        failed: 'A peer is of another cluster: one of them was set up anew'
    otherwise: {healthy: Its log has no complaint of that}

  etcd.consensus:
    component: etcd
    title: It can write, not only read
    state: true
    outcomes:
      - if: etcd.serializable-health is "true" and etcd.health-value is "false"
        failed: It reads its own data, but cannot agree with the others on a write
      - {if: etcd.health-value is "true", healthy: It answers reads that need the others too}
    otherwise: {unknown: It was not asked}

  etcd.data:
    component: etcd
    title: Data can be read
    outcomes:
      - if: etcd.health-value is "true" or etcd.endpoint-healthy is true
        healthy: 'etcd answers: what its log said is past'
      - {if: seen etcd.log.corrupt within 10 minutes, failed: etcd stops because it cannot read its data}
    otherwise: {healthy: Its log has no complaint of the data}

  etcd.fragmentation:
    component: etcd
    title: Free space inside the database
    outcomes:
      - if: etcd.db-free-percent at least 60 and etcd.db-size at least 536870912
        degraded: '{etcd.db-free-percent} % of the database file are empty pages: defragment one member after the other'
      - {if: etcd.db-free-percent exists, healthy: '{etcd.db-free-percent} % of the database file are empty pages'}
    otherwise: {unknown: The sizes are not known}

  etcd.leader:
    component: etcd
    title: The member sees a leader
    state: true
    outcomes:
      - if: etcd.leader-metric is 0 or etcd.has-leader is false
        failed: 'The member knows no leader: nothing can be written'
      - {if: etcd.leader-metric is 1 or etcd.has-leader is true, healthy: It does}
    otherwise: {unknown: It could not be asked}

  etcd.log:
    component: etcd
    title: What its log says
    state: true
    outcomes:
      - if: etcd.health-value is "true" or etcd.endpoint-healthy is true
        healthy: 'etcd answers: what its log said is past'
      - if:
          any:
            - seen etcd.log.disk-full within 10 minutes
            - seen etcd.log.permission within 10 minutes
            - seen etcd.log.data-unlisted within 10 minutes
            - seen etcd.log.bad-flag within 10 minutes
            - seen etcd.log.address within 10 minutes
            - seen etcd.log.cluster-id within 10 minutes
            - seen etcd.log.removed within 10 minutes
        failed: Its log names a reason why it cannot work
    otherwise: {healthy: Nothing that keeps it from working}

  etcd.memory:
    component: etcd
    title: Its memory
    outcomes:
      - if: etcd.memory-mb at least 8192
        degraded: 'etcd holds {etcd.memory-mb} MB: more than the largest database warrants'
      - {if: etcd.memory-mb exists, healthy: 'etcd holds {etcd.memory-mb} MB'}
    otherwise: {unknown: It was not asked}

  etcd.open-files:
    component: etcd
    title: File descriptors are left
    outcomes:
      - if: etcd.files-open-percent at least 80
        degraded: '{etcd.files-open-percent} % of its file descriptors are in use'
      - {if: etcd.files-open-percent exists, healthy: '{etcd.files-open-percent} % are in use'}
    otherwise: {unknown: It was not asked}

  etcd.peer-round-trip:
    component: etcd
    title: Packets to the other members are quick
    outcomes:
      - if: etcd.peer-rtt-p99-ms above 100
        degraded: >-
          One round trip in a hundred to member {subject} takes {etcd.peer-rtt-p99-ms} ms or more: longer than a
          heartbeat
      - {if: etcd.peer-rtt-p99-ms exists, healthy: They are answered within a heartbeat}
    otherwise: {unknown: 'This member has no peers, or was not asked'}

  etcd.proposals:
    component: etcd
    title: Proposals are committed
    outcomes:
      - if: etcd.proposals-pending at least 100
        degraded: '{etcd.proposals-pending} proposals wait: the members cannot agree quickly enough'
      - {if: etcd.proposals-pending exists, healthy: '{etcd.proposals-pending} wait'}
    otherwise: {unknown: It was not asked}

  etcd.size:
    component: etcd
    title: Size against the quota
    alibi: true
    outcomes:
      - {if: etcd.quota-used-percent at least 85, degraded: '{etcd.quota-used-percent} % of the quota are used'}
      - {if: etcd.quota-used-percent exists, healthy: '{etcd.quota-used-percent} % of the quota are used'}
    otherwise: {healthy: Nothing says that the quota is near}

facts:
  etcd.db-free-percent: {type: int, from: [etcd.health]}
  etcd.db-size: {type: int, from: [etcd.health, etcd.status]}
  etcd.files-open-percent: {type: int, from: [etcd.health]}
  etcd.fsync-p99-ms: {type: real, from: [etcd.health]}
  etcd.fsync-slow-count: {type: int, from: [etcd.health]}
  etcd.health-error: {type: text, from: [etcd.health], pattern: '^curl: \(\d+\) (?P<value>.*)', section: health}
  etcd.health-reason: {type: text, from: [etcd.health], pattern: '"reason": ?"(?P<value>[^"]+)"', section: health}
  etcd.health-value: {type: text, from: [etcd.health], pattern: '"health": ?"?(?P<value>true|false)', section: health}
  etcd.leader-changes:
    type: int
    from: [etcd.health]
    pattern: ^etcd_server_leader_changes_seen_total (?P<value>\d+)$
  etcd.leader-metric: {type: int, from: [etcd.health], pattern: '^etcd_server_has_leader (?P<value>[01])$'}
  etcd.leading-metric: {type: int, from: [etcd.health], pattern: '^etcd_server_is_leader (?P<value>[01])$'}
  etcd.learner-metric: {type: int, from: [etcd.health], pattern: '^etcd_server_is_learner (?P<value>[01])$'}
  etcd.peer-count:
    type: int
    from: [etcd.health]
    pattern: '^etcd_network_peer_round_trip_time_seconds_bucket\{.*le="\+Inf"'
    count: true
  etcd.memory-mb: {type: int, from: [etcd.health]}
  etcd.peer-rtt-p99-ms: {type: real, from: [etcd.health]}
  etcd.proposals-pending: {type: int, from: [etcd.health], pattern: '^etcd_server_proposals_pending (?P<value>\d+)$'}
  etcd.quota: {type: int, from: [etcd.health]}
  etcd.quota-used-percent: {type: int, from: [etcd.health]}
  etcd.readyz-failing:
    type: text
    from: [etcd.health]
    pattern: ^\[-\](?P<subject>\S+) (?P<value>.*)$
    section: readyz
  etcd.serializable-health:
    type: text
    from: [etcd.health]
    section: serializable
    pattern: '"health": ?"?(?P<value>true|false)'

probes:
  etcd.health:
    component: etcd
    writer: control-plane
    title: 'etcd: health and metrics of the member'
    ask: curl -s http://127.0.0.1:2381/health
    run: !file health.sh
    seconds: 17
    kilobytes: 64
    anyOf: [curl]
    recognise: ^\{"health":"(true|false)"|^etcd_(server|mvcc|disk)_
