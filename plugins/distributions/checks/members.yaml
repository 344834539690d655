# MicroK8s and k0s datastores. Based on their source; never run on a live node.
probes:
  distribution.dqlite:
    component: apiserver
    suggest: false
    writer: root
    title: dqlite members and reachability
    ask: cat {path.dqlite}/cluster.yaml
    run: !file dqlite.sh
    anyOf: [curl]
    wave: 2
    when: kubelet.other-distribution contains microk8s
    privilege: root
    seconds: 12
    kilobytes: 8

  distribution.k0s-members:
    component: etcd
    writer: control-plane
    title: k0s etcd member list
    ask: k0s etcd member-list; k0s kubectl get etcdmembers
    run: !file k0s-members.sh
    anyOf: [k0s]
    wave: 2
    when: kubelet.other-distribution contains k0s
    privilege: root
    seconds: 12
    kilobytes: 16

facts:
  distribution.dqlite-voter: {type: text, from: [distribution.dqlite], pattern: '^voter (?P<subject>\S+) (?P<value>\w+)$'}
  distribution.dqlite-majority: {type: bool, from: [distribution.dqlite], pattern: '^majority (?P<value>yes|no) '}
  # A member has no name until it has started.
  distribution.unstarted-peer:
    type: text
    from: [distribution.k0s-members]
    pattern: '^\{"members":\{"":"https://(?P<value>[\w.-]+):2380"'

signatures:
  etcd.text.k0s-members:
    component: etcd
    health: healthy
    title: k0s listed the etcd members
    in: ['*']
    pattern: '^\{"members":\{"[^"]*":"https://'

  etcd.text.k0s-objects-asked:
    component: etcd
    health: healthy
    title: EtcdMember objects were queried
    in: ['*']
    pattern: '(?i)kubectl get etcdmembers?\b'

  etcd.text.k0s-no-objects:
    component: etcd
    health: healthy
    title: No resources found in the API
    in: ['*']
    pattern: '^No resources found\s*$'

  kubelet.text.inspect-stopped:
    component: kubelet
    title: microk8s inspect reports a stopped service
    in: ['*']
    pattern: 'FAIL: +Service (?P<service>(?:snap\.)?microk8s\.daemon-(?:kubelite|containerd)) is not running'

  kubelet.text.inspect-running:
    component: kubelet
    health: healthy
    title: microk8s inspect reports kubelite running
    in: ['*']
    pattern: '^\s*Service (?:snap\.)?microk8s\.daemon-kubelite is running'

checks:
  apiserver.dqlite-quorum:
    component: apiserver
    title: dqlite quorum
    outcomes:
      - if: distribution.dqlite-majority is false and distribution.dqlite-voter is closed
        failed: 'No dqlite quorum: unreachable voters include {subject}'
      - if: distribution.dqlite-voter is closed
        degraded: Voter {subject} is unreachable; dqlite still has quorum
      - {if: distribution.dqlite-majority is true, healthy: 'All dqlite voters are reachable'}
    otherwise: {unknown: 'No dqlite on this node'}

  etcd.k0s-members:
    component: etcd
    title: k0s etcd membership
    outcomes:
      - if: distribution.unstarted-peer exists
        degraded: '{distribution.unstarted-peer} was added to etcd but never started'
      - if: seen etcd.text.k0s-members and seen etcd.text.k0s-objects-asked and seen etcd.text.k0s-no-objects
        degraded: etcd members have no EtcdMember objects in the API
      - {if: seen etcd.text.k0s-members, healthy: 'No issues in the k0s etcd member list'}
    otherwise: {unknown: 'k0s etcd member list is not available'}

  kubelet.inspected:
    component: kubelet
    title: Services in microk8s inspect
    state: true
    outcomes:
      - {if: seen kubelet.text.inspect-stopped, failed: '{seen.service} is not running'}
      - {if: seen kubelet.text.inspect-running, healthy: 'kubelite is running'}
    otherwise: {unknown: 'No microk8s inspect output'}
