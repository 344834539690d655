checks:
  calico.installation:
    component: tigera-operator
    title: 'Installation and TigeraStatus'
    outcomes:
      - if: calico.listed is operator and not calico.installation is default and not calico.agents-ready above 0
        failed: 'The Installation resource named default does not exist'
      - if: calico.degraded exists and calico.listed is workloads and calico.agents-ready does not exist
        failed: 'The operator does not deploy calico-node: {calico.degraded}'
      - if: calico.degraded exists
        degraded: 'TigeraStatus {subject} is Degraded: {calico.degraded}'
      - if: calico.status[calico] is Available
        healthy: 'TigeraStatus calico is Available'
      - if: seen cni.calico.pool-outside within 15 minutes
        failed: 'The IPPool is outside the cluster pod CIDR'
    otherwise: {unknown: 'No status is available'}

  calico.typha:
    component: typha
    title: 'Typha readiness'
    showsHealth: true
    state: true
    outcomes:
      - if: calico.process[typha] is suspended or calico.readiness[typha] is 503
        failed: 'Typha on {node} is not ready'
      - if: calico.typha-used exists and not calico.typha-ready above 0
        failed: 'No Typha pod is ready'
      - if: calico.typha-service exists
        failed: 'Service calico-typha {calico.typha-service}'
      - if: calico.readiness[typha] in [200, 204] or calico.typha-ready above 0
        healthy: 'Typha is ready'
    otherwise: {unknown: 'No status is available'}

  calico.init:
    component: calico-node
    title: 'calico-node init containers'
    state: true
    outcomes:
      - if: calico.process[felix] exists or (container.state[kube-system/calico-node-*/calico-node] exists or container.state[calico-system/calico-node-*/calico-node] exists)
        healthy: 'The init containers of calico-node have completed'
      - if:
          all:
            - calico.pod is calico-node
            - container.attempt[kube-system/calico-node-*] above 0 or container.attempt[calico-system/calico-node-*] above 0
        failed: 'Init container {subject} keeps restarting'
    otherwise: {unknown: 'No status is available'}

  calico.running:
    component: calico-node
    title: 'calico-node container'
    showsHealth: true
    state: true
    outcomes:
      - if: calico.process[felix] exists
        healthy: 'calico-node is running'
      - if: seen cni.calico.not-autodetected within 15 minutes
        failed: 'calico-node cannot detect a usable IP address'
      - if:
          all:
            - container.state[kube-system/calico-node-*/calico-node] is running or container.state[calico-system/calico-node-*/calico-node] is running
            - not calico.address same as calico.unready-pod of any node
        healthy: 'calico-node is running'
      - if: calico.pod is calico-node and calico.process[felix] does not exist
        failed: 'calico-node has not started Felix'
    otherwise: {unknown: 'No status is available'}

  calico.felix:
    component: felix
    title: 'Felix readiness'
    showsHealth: true
    state: true
    outcomes:
      - if: calico.readiness[felix] in [200, 204]
        healthy: 'Felix reports that it is ready'
      - if: calico.process[felix] is not running
        failed: 'Felix is not running'
      - if: calico.waiting[felix] exists
        failed: 'Felix is not ready: it waits for {calico.waiting}'
      - if: calico.readiness[felix] is 503
        failed: 'Felix is not ready'
      - if: calico.readiness[felix] exists and calico.address same as calico.unready-pod of any node
        failed: 'Felix does not answer on its health port 9099'
      - if: seen cni.calico.felix-not-ready and not (seen cni.text.calico-node-ready and not seen cni.text.calico-node-unready)
        failed: 'Felix is not ready'
    otherwise: {unknown: 'No status is available'}

  calico.typha-connection:
    component: felix
    title: 'Typha connectivity'
    state: true
    outcomes:
      - if: calico.typha-connected exists and calico.typha-dialing does not exist
        healthy: 'calico-node is connected to Typha'
      - if: seen cni.calico.typha-failed within 15 minutes
        failed: 'calico-node cannot connect to Typha'
    otherwise: {unknown: 'No connection to Typha was found'}

  calico.bgp:
    component: bird
    title: 'Calico BGP sessions'
    state: true
    outcomes:
      - if: calico.process[bird] is not running or calico.process[confd] is not running
        failed: '{subject} is not running in calico-node'
      - if: calico.peer-error exists and calico.established is 0
        failed: 'No BGP session is established: {calico.peer-error}'
      - if: calico.peer-error exists and calico.peer-down same as calico.address of another node
        failed: 'A BGP session is down: {calico.peer-error}'
      - if: calico.peer-error exists
        degraded: 'A BGP session is down: {calico.peer-error}'
      - if: calico.established above 0
        healthy: 'All BGP sessions are established'
      - if: calico.sessions[bird] exists
        healthy: 'BIRD responds and has no peers'
      - if: seen cni.calico.bgp-down within 15 minutes and not (seen cni.text.calico-node-ready and not seen cni.text.calico-node-unready)
        failed: 'BIRD is not ready: a BGP session is not established'
    otherwise: {unknown: 'No status is available'}

  calico.pools:
    component: calico-ipam
    title: 'Calico IP pools and blocks'
    state: true
    outcomes:
      - if: calico.setting[datastoreReady] is false
        failed: 'The Calico datastore is locked'
      - if: calico.no-pool exists
        degraded: 'No IP pool applies to {subject}: {calico.no-pool}'
      - if: calico.full-pool exists
        failed: 'IPPool {calico.full-pool} has no free address'
      - if: calico.orphan-block exists
        degraded: 'Pods use block {calico.orphan-block}, which is in no IP pool'
      - if: calico.pool-cidr exists
        healthy: 'IP pool {calico.pool-cidr} is enabled'
    otherwise: {unknown: 'No status is available'}

signatures:
  cni.text.calico-node-ready:
    component: cni
    health: healthy
    title: 'A calico-node pod is ready'
    in: ['*']
    pattern: '\bcalico-node-\w+ +1/1 +Running +0 '

  cni.text.calico-node-unready:
    component: cni
    health: healthy
    title: 'A calico-node pod or BGP session is still not ready'
    in: ['*']
    pattern: '\bcalico-node-\w+ +0/1 |\(x\d{2,} over .*calico/node is not ready|mesh\s*\|\s*(?:start|wait|down|stop)'

  cni.calico.degraded:
    component: tigera-operator
    health: healthy
    title: 'TigeraStatus reports a degraded Calico component'
    in: [calico.resources, cni.agent-log]
    pattern: '^tigerastatus \S+ Degraded |^\{"kind":"TigeraStatus".*"status":"True","type":"Degraded"'
