probes:
  calico.node:
    component: calico-node
    writer: control-plane
    wave: 2
    when: &calico cni.agent-network is calico or cni.network is calico
    title: 'Felix, Typha, and BIRD status'
    composed: '^(?:process|pod|local|readiness|waiting|sessions?|typha-connection|\w+-routes) '
    ask: 'curl -s localhost:9099/readiness; calicoctl node status'
    run: !file node.sh
    privilege: root
    seconds: 9

  calico.resources:
    component: calico-ipam
    writer: control-plane
    wave: 2
    when: *calico
    title: 'Calico resources'
    composed: '^[a-z]'
    ask: 'kubectl get ippools.crd.projectcalico.org -o yaml'
    run: |
      {use:api-reader}
      {use:calico-lists}
    kilobytes: 4096
    privilege: root
    anyOf: [kubectl]
    seconds: 15
    suggest: false

  calico.access:
    component: cni
    writer: control-plane
    wave: 2
    when: *calico
    title: 'API access of the Calico CNI plugin'
    quoted: '^access \S+ (.+)'
    composed: '^access '
    ask: 'kubectl --kubeconfig {path.cni-config}/calico-kubeconfig get clusterinformations'
    run: !file access.sh
    privilege: root
    anyOf: [kubectl]
    seconds: 9
    suggest: false

  calico.node-log:
    component: calico-node
    writer: control-plane
    wave: 2
    when: *calico
    title: 'calico-node log'
    ask: 'for ns in calico-system kube-system; do kubectl logs -n $ns -l k8s-app=calico-node --all-containers --ignore-errors --tail 50; done'
    run: !file node-log.sh
    privilege: root
    syntax: klog
    kilobytes: 512

  calico.felix-log:
    component: felix
    writer: control-plane
    wave: 2
    when: *calico
    title: 'Felix warnings and errors'
    ask: 'grep -h felix/ /var/log/pods/*_calico-node-*/calico-node/*.log | grep -vF [INFO] | tail -n 30'
    run: !file felix-log.sh
    privilege: root
    syntax: klog

  calico.typha-log:
    component: typha
    writer: control-plane
    wave: 2
    when: *calico
    title: 'Typha log'
    ask: 'for ns in calico-system kube-system; do kubectl logs -n $ns -l k8s-app=calico-typha --tail 30; done'
    run: podlog calico-system 'calico-typha-*' calico-typha 100 || podlog kube-system 'calico-typha-*' calico-typha 100 || na no-typha
    privilege: root
    syntax: klog

  calico.operator-log:
    component: tigera-operator
    writer: control-plane
    wave: 2
    when: *calico
    title: 'Tigera operator log'
    ask: 'kubectl logs -n tigera-operator deployment/tigera-operator --tail 30'
    run: podlog tigera-operator 'tigera-operator-*' tigera-operator 150 || na no-operator
    privilege: root
    syntax: klog

facts:
  calico.pod: {type: text, from: [calico.node], pattern: '^pod (?P<value>\S+)'}
  calico.address: {type: text, from: [calico.node], pattern: '^local (?P<subject>(?P<value>\S+)) '}
  calico.remote-routes: {type: int, from: [calico.node], pattern: '^remote-routes (?P<value>\d+)'}
  calico.direct-routes: {type: int, from: [calico.node], pattern: '^direct-routes (?P<value>\d+)'}
  calico.process: {type: text, from: [calico.node], pattern: '^process (?P<subject>\S+) (?P<value>\S+)'}
  calico.readiness: {type: int, from: [calico.node], pattern: '^readiness (?P<subject>\S+) (?P<value>\d+)'}
  calico.waiting: {type: text, from: [calico.node], pattern: '^waiting (?P<subject>\S+) (?P<value>\S+)'}
  calico.typha-connected: {type: text, from: [calico.node], pattern: '^typha-connection (?P<value>\S+) ESTAB'}
  calico.typha-dialing: {type: text, from: [calico.node], pattern: '^typha-connection (?P<subject>(?P<value>\S+)) SYN-SENT'}
  calico.sessions: {type: text, from: [calico.node], pattern: '^sessions (?P<subject>\S+) (?P<value>\S+)'}
  calico.established: {type: int, from: [calico.node], pattern: '^session (?P<value>\S+) Established', count: true}
  calico.peer-down: {type: text, from: [calico.node], pattern: '^session (?P<subject>(?P<value>\S+)) [^E]'}
  calico.peer-unreachable: {type: text, from: [calico.node], pattern: '^session (?P<subject>(?P<value>\S+)) (?:Connect|Active$|\w+ Socket: (?:No route|\w+ is unreach|Connection (?:refused|timed)))'}
  calico.peer-error: {type: text, from: [calico.node], pattern: '^session (?P<value>\S+ [^E].*)'}
  calico.access: {type: text, from: [calico.access], pattern: '^access (?P<value>\S+)'}
  calico.server: {type: text, from: [calico.access], pattern: '^server (?P<value>\S+)'}
  # app/kube finds these in the objects. Their patterns read older cases, such as those of format 1, which lack the objects.
  calico.listed: {type: text, from: [calico.resources], pattern: '^listed (?P<value>\S+)'}
  calico.installation: {type: text, from: [calico.resources], pattern: '^installation (?P<value>\S+)'}
  calico.status: {type: text, from: [calico.resources], pattern: '^tigerastatus (?P<subject>\S+) (?P<value>\S+)'}
  calico.degraded: {type: text, from: [calico.resources], pattern: '^tigerastatus (?P<subject>\S+) Degraded "(?P<value>.*)"'}
  calico.agents-ready: {type: int, from: [calico.resources], pattern: '^agents (?P<value>\d+)'}
  calico.unselected: {type: text, from: [calico.resources], pattern: '^unselected (?P<subject>(?P<value>\S+))'}
  calico.node-name: {type: text, from: [cni.state], section: /var/lib/calico/nodename, pattern: '^(?P<subject>(?P<value>\S+))'}
  calico.typha-used: {type: text, from: [calico.resources], pattern: '^typha-used (?P<value>\S+)'}
  calico.typha-ready: {type: int, from: [calico.resources], pattern: '^typha (?P<value>\d+)'}
  calico.typha-replicas: {type: int, from: [calico.resources], pattern: '^typha \d+ of (?P<value>\d+)'}
  calico.typha-service: {type: text, from: [calico.resources], pattern: '^typha-service (?P<value>.+)'}
  calico.pool-cidr: {type: text, from: [calico.resources], pattern: '^pool (?P<subject>\S+) (?P<value>\S+)'}
  calico.encapsulation: {type: text, from: [calico.resources], pattern: '^pool (?P<subject>\S+) \S+ (?P<value>\S+)'}
  calico.nat-outgoing: {type: text, from: [calico.resources], pattern: '^pool (?P<subject>\S+) [\d./]+ \S+ natOutgoing=(?P<value>\S+)'}
  calico.no-pool: {type: text, from: [calico.resources], pattern: '^no-pool (?P<subject>\S+) (?P<value>.+)'}
  calico.full-pool: {type: text, from: [calico.resources], pattern: '^full-pool (?P<subject>\S+) (?P<value>.+)'}
  calico.orphan-block: {type: text, from: [calico.resources], pattern: '^orphan-block (?P<value>\S+)'}
  calico.stray-address: {type: text, from: [calico.resources], pattern: '^stray-address (?P<subject>(?P<value>\S+))'}
  calico.no-peers: {type: text, from: [calico.resources], pattern: '^no-peers (?P<value>.+)'}
  calico.setting: {type: text, from: [calico.resources], pattern: '^setting default (?P<subject>\S+) (?P<value>\S+)'}
  calico.unready-pod: {type: text, from: [workloads.pods], pattern: '^(?:kube|calico)-system +calico-node-\S+ +0/1 +Running +\d+(?: \([^)]*\))? +\S+ +(?P<subject>(?P<value>\S+))'}
