# The parts of Calico, in the order in which they start. The graph shows each only while it has a problem.
components:
  tigera-operator:
    name: 'Tigera operator'
    layer: 62
    presentIf:
      all:
        - &calico cni.agent-network is calico or cni.network is calico
        - calico.pod is tigera-operator or calico.listed is operator
    log: calico.operator-log
    namedBy: tigera-operator/tigera-operator-
    runningIf: calico.status[calico] is Available
    uses: [kubelet, kube-proxy, firewall, network]
    needs:
      - {component: apiserver, otherNodes: true, why: 'The operator reads the Installation resource from the API server.'}
    card:
      icon: settings
      lane: control-plane
      row: 5
      status:
        - {if: 'check calico.installation is healthy', healthy: 'Available'}

  typha:
    name: 'Typha'
    layer: 63
    presentIf:
      all:
        - *calico
        - calico.pod is calico-typha or calico.typha-used exists
    log: calico.typha-log
    namedBy: (?:^|\s)(?:kube|calico)-system/calico-typha
    runningIf: calico.readiness[typha] in [200, 204]
    uses: [kubelet, kube-proxy, firewall, network]
    needs:
      - {component: tigera-operator, otherNodes: true, why: 'The operator deploys Typha and calico-node.'}
      - {component: apiserver, otherNodes: true, why: 'Typha watches the API server for all nodes.'}
    card:
      icon: proxy
      lane: networking
      row: 8
      status:
        - {if: 'check calico.typha is failed', degraded: 'Not ready'}
        - {if: 'check calico.typha is healthy', healthy: 'Ready'}

  calico-node:
    name: 'calico-node'
    layer: 64
    presentIf:
      all:
        - *calico
        - calico.pod is calico-node
    log: calico.node-log
    namedBy: (?:^|\s)(?:kube|calico)-system/calico-node
    runningIf: calico.readiness[felix] in [200, 204]
    uses: [felix, bird, kube-proxy, firewall, network]
    needs:
      - {component: kubelet, why: 'The CNI agent is a pod started by the kubelet.'}
      - {component: typha, otherNodes: true, why: 'calico-node gets routes and policies through Typha.'}
      - {component: apiserver, otherNodes: true, why: 'calico-node registers the node through the API server.'}
    card:
      icon: cube
      lane: networking
      row: 5
      status:
        - {if: 'check calico.init is failed', failed: 'Init container failed'}
        - {if: 'check calico.running is failed', failed: 'Not running'}
        - {if: 'check calico.running is healthy', healthy: 'Running'}

  felix:
    name: 'Felix'
    layer: 66
    presentIf:
      all:
        - *calico
        - calico.process[felix] exists
    log: calico.felix-log
    runningIf: calico.readiness[felix] in [200, 204]
    needs:
      - {component: calico-node, why: 'Felix runs in the calico-node container.'}
    card:
      icon: firewall
      lane: networking
      row: 6
      status:
        - {if: 'calico.process[felix] is not running', failed: 'Not running'}
        - {if: 'check calico.felix is failed', degraded: 'Not ready'}
        - {if: 'check calico.felix is healthy', healthy: 'Ready'}

  bird:
    name: 'BIRD (BGP)'
    layer: 66
    presentIf:
      all:
        - *calico
        - calico.process[bird] exists
    log: calico.node-log
    needs:
      - {component: calico-node, why: 'BIRD runs in the calico-node container.'}
    card:
      icon: tunnel
      lane: networking
      row: 7
      status:
        - {if: 'calico.process[bird] is not running', failed: 'Not running'}
        - {if: 'calico.peer-down exists', degraded: 'Session down'}
        - {if: 'calico.established above 0', healthy: 'Established: {calico.established}'}

  calico-ipam:
    name: 'Calico IP pools'
    layer: 66
    presentIf:
      all:
        - *calico
        - calico.listed is resources
    needs:
      - {component: apiserver, otherNodes: true, why: 'IP pools and blocks are stored in the API server.'}
    card:
      icon: database
      lane: networking
      row: 9
      status:
        - {if: 'calico.pool-cidr exists', healthy: '{calico.pool-cidr}'}
