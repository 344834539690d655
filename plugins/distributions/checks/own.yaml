# Specific to distributions that bundle everything in one service.
probes:
  distribution.settings:
    component: kubelet
    suggest: false
    writer: root
    title: Distribution config
    ask: cat {path.config}
    run: !file settings.sh
    wave: 2
    when: kubelet.other-distribution exists
    privilege: root
    kilobytes: 32

  distribution.datastore:
    component: apiserver
    suggest: false
    writer: root
    title: Datastore type and size
    ask: du -sh {path.sqlite} {path.etcd-data}
    run: !file datastore.sh
    wave: 2
    when: kubelet.other-distribution exists
    privilege: root
    seconds: 9
    kilobytes: 8

  distribution.server:
    component: network
    writer: root
    title: Address of the server to join
    ask: grep -rshoE '^ *server:.+|^[A-Z0-9]+_URL=\S+|--server[= ]\S+' {path.config} /etc/systemd/system/{unit.kubelet}.service*; getent hosts SERVER; curl -vk https://SERVER/cacerts
    run: !file server.sh
    anyOf: [curl]
    wave: 2
    when: kubelet.other-distribution exists
    privilege: root
    seconds: 9
    kilobytes: 8

  distribution.peers:
    component: network
    suggest: false
    writer: root
    title: Other cluster nodes known to this node
    ask: cat {path.data}/agent/etc/*load-balancer.json; bridge fdb show dev flannel.1
    run: !file peers.sh
    wave: 2
    when: kubelet.other-distribution exists
    privilege: root
    kilobytes: 64

facts:
  distribution.data-dir: {type: text, from: [distribution.settings], pattern: '^data in (?P<value>/\S+)$'}
  distribution.default-place: {type: text, from: [distribution.settings], pattern: '^default (?P<subject>(?P<value>path\.[a-z-]+))$'}
  distribution.renamed-unit: {type: text, from: [distribution.settings], pattern: '^renamed to (?P<value>\w[\w.-]*)$'}
  distribution.service: {type: text, from: [distribution.settings], pattern: '^service (?P<value>(?:k3s|rke2)\S*)$'}
  distribution.server:
    type: text
    from: [distribution.server]
    pattern: '^server (?P<subject>\S+) (?P<value>open|closed|silent|unresolved|itself)\b'
  distribution.server-in-hosts: {type: text, from: [distribution.server], pattern: '/etc/hosts:(?P<value>[0-9a-f.:]+)\s'}
  distribution.datastore-endpoint:
    type: text
    from: [distribution.datastore]
    pattern: '^endpoint (?P<subject>\S+) (?P<value>open|closed|silent|unresolved)$'
  distribution.datastore: {type: text, from: [distribution.datastore], pattern: '^datastore (?P<value>\S+) '}
  distribution.datastore-kb:
    type: int
    from: [distribution.datastore]
    pattern: '^datastore (?P<subject>\S+) (?P<value>\d+) kB'
  distribution.dqlite-voters: {type: int, from: [distribution.datastore], pattern: '^  Role: 0$', count: true}

commands:
  embedded-etcd:
    run: !file embedded-etcd.sh

  knock:
    run: !file knock.sh

  part-log:
    run: !file part-log.sh

signatures:
  runtime.log.child-ended:
    component: runtime
    title: containerd child process exited
    in: [kubelet.journal]
    pattern: ' (?:k3s|rke2)\[\d+\]: (?:time=.*msg=")?containerd(?: exited)?: exit status [1-9]'

checks:
  runtime.child:
    component: runtime
    title: containerd child process
    state: true
    outcomes:
      - {if: seen runtime.log.child-ended within 1 minutes, failed: 'containerd exits, causing its parent service to fail'}
    otherwise: {healthy: 'No child process exits detected'}

  apiserver.datastore:
    component: apiserver
    title: Distribution datastore
    outcomes:
      - if: distribution.datastore-endpoint is unresolved
        failed: Database hostname {subject} does not resolve
      - if: distribution.datastore-endpoint in [closed, silent]
        failed: Database at {subject} is not accepting connections
      - if: distribution.datastore-kb[SQLite] above 2000000 or distribution.datastore-kb[dqlite] above 2000000
        degraded: '{subject} has grown to {distribution.datastore-kb} kB: old revisions are not being compacted'
      - if: distribution.dqlite-voters is 2
        degraded: 'dqlite has two voters: losing either one breaks quorum'
      - {if: distribution.datastore-kb exists, healthy: '{subject}, {distribution.datastore-kb} kB'}
      - {if: distribution.datastore exists, healthy: 'External datastore: {distribution.datastore}'}
    otherwise: {unknown: 'No distribution-managed datastore'}
