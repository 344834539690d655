checks:
  etcd.learners:
    component: etcd
    title: Learner members
    outcomes:
      - if: etcd.learners matches .
        degraded: '{etcd.learners} is a non-voting learner that was never promoted'
      - {if: etcd.learners exists, healthy: All etcd members are voting members (no learners)}
    otherwise: {unknown: 'Could not query the etcd members'}

  etcd.member-count:
    component: etcd
    title: Member count
    outcomes:
      - if: etcd.members in [2, 4, 6]
        degraded: >-
          etcd has an even number of members ({etcd.members}): fault tolerance is the same as with one member fewer
      - {if: etcd.members exists, healthy: 'Members: {etcd.members}'}
    otherwise: {unknown: 'Could not query the etcd members'}

  etcd.member-versions:
    component: etcd
    title: Member versions
    outcomes:
      - {if: etcd.version-count above 1, degraded: 'Members run mixed versions ({etcd.member-versions}): finish the upgrade'}
      - {if: etcd.version-count is 1, healthy: 'All members run {etcd.member-versions}'}
    otherwise: {unknown: 'Could not query the etcd members'}

  etcd.members:
    component: etcd
    title: Member availability
    outcomes:
      - if: etcd.member-names is "(unstarted)"
        degraded: A member was added but never started; it counts toward quorum
      - if: etcd.members-answering differs from etcd.members
        degraded: '{etcd.members-answering} of {etcd.members} members respond'
      - {if: etcd.members-answering same as etcd.members, healthy: 'All members respond ({etcd.members})'}
    otherwise: {unknown: 'Could not query the etcd members'}

  etcd.one-leader:
    component: etcd
    title: Same leader on all etcd members
    outcomes:
      - {if: etcd.leader-count above 1, failed: 'Members report different leaders: they cannot reach each other'}
      - {if: etcd.leader-count is 1, healthy: 'etcd members report the same leader'}
    otherwise: {unknown: 'Could not query the etcd members'}

  etcd.own-membership:
    component: etcd
    title: This node's etcd membership
    outcomes:
      - if: {all: [etcd.member-names exists, etcd.flag-name exists, etcd.member-names differs from etcd.flag-name]}
        failed: 'Name {etcd.flag-name} from the manifest is not in the member list: {etcd.member-names}'
      - {if: etcd.member-names same as etcd.flag-name, healthy: '{etcd.flag-name} is in the member list'}
    otherwise: {unknown: 'Member list or local member name is unknown'}

  etcd.quorum:
    component: etcd
    title: Quorum
    showsHealth: true
    state: true
    outcomes:
      - if: etcd.quorum is false
        failed: 'No quorum: only {etcd.members-answering} of {etcd.members} members respond'
      - {if: etcd.members-answering exists, healthy: '{etcd.members-answering} of {etcd.members} members respond'}
    otherwise: {healthy: No unreachable etcd members detected}

  etcd.raft-gap:
    component: etcd
    title: Replication lag
    outcomes:
      - {if: etcd.raft-gap at least 2000, degraded: 'One etcd member is {etcd.raft-gap} Raft entries behind the others'}
      - {if: etcd.raft-gap exists, healthy: 'Maximum lag between etcd members: {etcd.raft-gap} Raft entries'}
    otherwise: {unknown: 'Could not query the etcd members'}

  etcd.release:
    component: etcd
    title: Known etcd data corruption bugs
    outcomes:
      - if: etcd.version matches "^3\.5\.[0-2]$"
        degraded: 'etcd {etcd.version} can corrupt data when killed: upgrade to 3.5.3 or later'
      - {if: 'etcd.version matches "^(?:2\.|3\.[0-3]\.)"', degraded: 'etcd {etcd.version} is no longer maintained'}
      - {if: etcd.version matches ^\d, healthy: 'etcd {etcd.version}'}
    otherwise: {unknown: 'etcd version is unknown'}

facts:
  etcd.alarms: {type: list, from: [etcd.status]}
  etcd.db-size-in-use: {type: int, from: [etcd.status]}
  etcd.endpoint-error: {type: text, from: [etcd.status]}
  etcd.endpoint-healthy: {type: bool, from: [etcd.status]}
  etcd.errors: {type: list, from: [etcd.status]}
  etcd.has-leader: {type: bool, from: [etcd.status]}
  etcd.leader-count: {type: int, from: [etcd.status]}
  etcd.learners: {type: list, from: [etcd.status]}
  etcd.member-names: {type: list, from: [etcd.status]}
  etcd.member-peers: {type: list, from: [etcd.status]}
  etcd.member-versions: {type: list, from: [etcd.status]}
  etcd.spare-voters: {type: int, from: [etcd.status]}
  etcd.members: {type: int, from: [etcd.status]}
  etcd.members-answering: {type: int, from: [etcd.status], pattern: '^members that answer: (?P<value>\d+)$'}
  etcd.quorum: {type: bool, from: [etcd.status], pattern: '^majority of voters: (?P<value>yes|no)$'}
  etcd.raft-gap: {type: int, from: [etcd.status]}
  etcd.version: {type: text, from: [etcd.status]}
  etcd.version-count: {type: int, from: [etcd.status]}

probes:
  etcd.status:
    component: etcd
    writer: control-plane
    wave: 2
    title: etcd status, alarms, and members (etcdctl)
    quoted: '("(?:Endpoint|name|alarm|version)":"?[^",}]*"?|"(?:errors|peerURLs)":\[[^\]]*\]|"(?:dbSize\w*|leader|isLearner|ID|raftIndex)":\w+)'
    ask: etcdctl --cacert {path.etcd-ca-cert} --cert {path.etcd-server-cert} --key {path.etcd-server-key} endpoint status --cluster -w table
    run: !file status.sh
    seconds: 20
    kilobytes: 128
    privilege: root
    anyOf: [etcdctl, crictl]
    # etcdctl retries a refused connection until its timeout, five times over.
    when: network.port-listening[2379] exists or not etcd.health-error exists
    syntax: json
    recognize: ^\[?\{"(Endpoint|endpoint)":|^memberID:\d+ alarm:|^\{"header":\{"cluster_id"
