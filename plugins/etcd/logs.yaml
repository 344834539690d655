signatures:
  etcd.log.address:
    component: etcd
    title: etcd cannot bind to an address in its manifest
    pattern: 'listen tcp (?P<addr>\S+): bind: cannot assign requested address'

  etcd.log.any-probe-failed:
    component: etcd
    health: degraded
    title: Liveness or startup probe failed
    in: ['*']
    pattern: '\b(?:Liveness|Startup) probe failed: '

  etcd.log.bad-flag:
    component: etcd
    title: Unknown etcd flag
    pattern: 'flag provided but not defined: (?P<flag>-\S+)|(?:error verifying|failed to verify) flags'

  etcd.log.cluster-id:
    component: etcd
    title: etcd member has a different cluster ID
    pattern: cluster ID mismatch|request cluster ID mismatch

  etcd.log.corrupt:
    component: etcd
    title: etcd cannot read its data
    # Not the runtime's log: containerd also uses bbolt. k3s runs etcd in the kubelet's unit.
    in: [etcd.log, kubelet.journal, kubelet.journal-errors]
    pattern:
      - '[Ff]ailed to open database.*(?:invalid|checksum|too small|version mismatch)'
      - 'invalid database'
      - 'freepages: failed to get all reachable pages'
      - 'bbolt\.\(\*DB\)\.freepages'
      - 'page \d+ already freed'
      - 'Page expected to be: \d+, but self identifies as'
      - 'walpb: crc mismatch'
      - 'wal: crc mismatch'
      - '[Ff]ailed to find database snapshot file'
      - 'recovering backend from snapshot error'
      - '[Ff]ailed to recover v3 backend'
      - 'database file \([^)]*\) (?:does not match|index)'
      - '(?:\bdb|snap\w*|wal|bolt\w*|etcd\w*)\b[^\n]*checksum mismatch\b'
      - 'snap: snapshot file doesn.t exist'
      - 'wal: max entry size limit exceeded'
      - 'unexpected fault address'

  etcd.log.crc:
    component: etcd
    title: etcd WAL checksum mismatch
    pattern: 'wal(?:pb)?: crc mismatch'

  etcd.log.crc-release:
    component: etcd
    health: healthy
    title: etcd version with a known WAL checksum bug
    pattern: (?:etcd[- ][Vv]ersion\\*"?:\s*\\*"?|etcd:v?)(?:3\.3\.21|3\.4\.8)\b

  etcd.log.data-unlisted:
    component: etcd
    title: etcd cannot list its data directory
    pattern: 'etcdmain: error listing data dir: (?P<path>\S+)'

  etcd.log.disk-full:
    component: etcd
    title: 'etcd write failed: disk is full'
    pattern: '(?:etcd|\bwal\b|\bsnap[:/]|backend|fileutil).*no space left on device'

  etcd.log.election:
    component: etcd
    health: degraded
    title: etcd leader election in progress
    pattern: 'is starting a new election at term|starting a new election|[Mm]sgPreVote|no leader since|raft\.node: \S+ lost leader|etcdserver: no leader|failed to (?:get|find) leader'

  etcd.log.knock:
    component: etcd
    health: healthy
    noise: true
    title: Harmless etcd port check, such as from monitoring or Gordian itself
    pattern: rejected connection[^\n]*(?:EOF|didn.t provide a certificate|first record does not look like a TLS handshake|connection reset)

  etcd.log.no-leader:
    component: etcd
    health: degraded
    title: etcd has no leader or cannot reach its peers
    pattern: 'etcdserver: no leader|lost leader|elected leader changed|etcdserver: request timed out|raft: .*lost leader|no leader at term|rafthttp: failed to dial|prober detected unhealthy status|lost the TCP streaming connection'

  etcd.log.no-space-alarm:
    component: etcd
    title: etcd exceeded its quota and rejects writes
    pattern: 'database space exceeded|etcdserver: no space[\\\"]|alarm:? ?NOSPACE|alarm raised.*NOSPACE|Active Alarm\(s\): NOSPACE|"alarm":"NOSPACE"'

  etcd.log.peer-gone:
    component: etcd
    health: degraded
    title: etcd peer is unreachable
    pattern: 'health check for peer \S+ could not connect|[Ff]ailed to reach the peer ?URL|prober detected unhealthy status[^\n]*dial tcp|rafthttp[^\n]*(?:failed to dial|became inactive)|peer became inactive|lost TCP streaming connection with remote peer'

  etcd.log.permission:
    component: etcd
    title: Permission denied on the etcd data directory
    pattern: '(?:cannot access data directory|mkdir|open|stat)[: ]+(?:open )?"?(?P<path>{path.etcd-data}\S*?|/\S+?/(?:member|\.touch)(?:/\S*?)?)"?: permission denied'

  etcd.log.probe-kill:
    component: etcd
    title: kubelet killed etcd after a failed probe
    pattern: '[Cc]ontainer \\*"?etcd\\*"?[^\n]*failed (?:liveness|startup) probe, will be restarted|failed (?:liveness|startup) probe, will be restarted[^\n]*\betcd\b'

  etcd.log.removed:
    component: etcd
    title: This member is not in the etcd member list
    pattern: the member has been permanently removed from the cluster|member \S+ has already been bootstrapped|member count is unequal|unmatched member while checking PeerURLs|PeerURLs. no match found for existing member

  etcd.log.says-slow-disk:
    component: etcd
    health: degraded
    title: etcd reports a slow disk
    pattern: slow fdatasync|sync duration of \S+, expected less than 1s|overloaded likely from slow disk|server is likely overloaded|disk is likely very slow

  etcd.log.slow-disk:
    component: etcd
    health: degraded
    title: etcd is waiting on disk I/O
    pattern: slow fdatasync|sync duration of (?P<took>\S+), expected less than 1s|leader failed to send out heartbeat on time|apply request took too long|apply entries took too long|waiting for ReadIndex response took too long

  etcd.log.stale-member:
    component: etcd
    title: The etcd member list still includes a node that no longer exists
    pattern:
      - 'error execution phase (?:check-etcd|(?:control-plane-join/etcd|etcd-join)[^\n]*(?:unhealthy cluster|too many learner|not enough started))\b'
      - 'etcd cluster is not healthy: '
      - '[Ff]ailed to dial endpoint https://\S+ with maintenance client'
      - '[Pp]eer ?URLs? already exists'
      - '^[0-9a-f]{6,16}, unstarted, ?,'
      - '\|\s*unstarted\s*\|'
      - 'has already been bootstrapped'
      - 'member count is unequal'
      - 'unmatched member while checking PeerURLs'
      - 'PeerURLs. no match found for existing member'

  etcd.log.terminated:
    component: etcd
    health: degraded
    title: etcd received a shutdown signal
    pattern: received signal; shutting down|received terminated signal, shutting down

  etcd.log.unit-started:
    component: etcd
    health: healthy
    title: systemd is starting etcd
    in: [etcd.log]
    pattern: 'systemd\[1\]: Starting etcd\b'

  etcd.log.wal-no-space:
    component: etcd
    title: 'etcd write failed: no space left'
    pattern: '(?:member/(?:wal|snap)|\.wal|wal:|/wal/|\bWAL\b|[Rr]aft|etcd|snap:|preallocate|fdatasync).*no space left on device|/etcd\S*: no space left on device|mkdir \S*etcd\S*: no space left on device'
