# Follows the API definitions of Cilium. It has not been run against an agent.
probes:
  cni.cilium-status:
    component: cni
    suggest: false
    writer: control-plane
    wave: 2
    title: 'Cilium agent status and cluster health'
    ask: kubectl -n kube-system exec ds/cilium -- cilium-dbg status --all-health
    run: !file status.sh
    anyOf: [curl]
    privilege: root
    seconds: 8
    when: cni.agent-network is cilium or cni.network is cilium
    recognize: '^\s*(?:Cilium: +(?:Ok|Warning|Failure) |Cluster health: +\d+/\d+ reachable)'

facts:
  cni.cilium-state:
    type: text
    from: [cni.cilium-status]
    pattern: '(?:"cilium":\{(?:"msg":"(?:[^"\\]|\\.)*",)?"state":"|^ *Cilium: +)(?P<value>Ok|Warning|Failure)'
  cni.cilium-message:
    type: text
    from: [cni.cilium-status]
    pattern: '(?:"cilium":\{"msg":"|^ *Cilium: +\w+ +)(?:\S+ \(v\S+\) {4})?(?P<value>(?:[^"\\\n]|\\.)+)'
  # A probe that failed has a status. Either protocol alone may be filtered on purpose.
  cni.cilium-peer-without-pods:
    type: text
    from: [cni.cilium-status]
    pattern: '"health-endpoint":\{"primary-address":\{"http":\{[^{}]*"status":"[^{}]+\},"icmp":\{[^{}]*"status":"[^{}]+\}[^{}]*\}{term.secondary-addresses}?\},"host":\{"primary-address":\{"http":\{[^{}]*"latency":\d+\}(?:,"icmp":\{[^{}]*\})?[^{}]*\}{term.secondary-addresses}?\},"name":"(?P<value>[^"]+)'
  cni.cilium-peer-down:
    type: text
    from: [cni.cilium-status]
    pattern: '"host":\{"primary-address":\{"http":\{[^{}]*"status":"[^{}]+\},"icmp":\{[^{}]*"status":"[^{}]+\}[^{}]*\}{term.secondary-addresses}?\},"name":"(?P<value>[^"]+)'
  cni.cilium-latency: {type: int, from: [cni.cilium-status], pattern: '\A.*?"latency":(?P<value>\d+)', section: peers}

checks:
  cni.cilium-agent:
    component: cni
    title: 'Cilium agent status'
    state: true
    outcomes:
      - if: cni.cilium-state is Failure and cni.cilium-message exists
        failed: 'The Cilium agent reports: {cni.cilium-message}'
      - if: cni.cilium-state is Warning and cni.cilium-message exists
        degraded: 'The Cilium agent reports: {cni.cilium-message}'
      - {if: cni.cilium-state is Ok, healthy: 'The Cilium agent is healthy'}
    otherwise: {unknown: 'No Cilium status available'}

  # Only a warning: a cluster-wide policy can deny the health probes.
  cni.cilium-peers:
    component: cni
    title: 'Cilium cluster health'
    state: true
    outcomes:
      - if: cni.cilium-peer-without-pods exists
        degraded: 'Cilium reaches node {cni.cilium-peer-without-pods}, but not its pod network'
      - if: cni.cilium-peer-down exists
        degraded: 'Node {cni.cilium-peer-down} responds to Cilium neither on ICMP nor on TCP port 4240'
      - {if: cni.cilium-latency exists, healthy: 'Cilium reports no unreachable nodes'}
    otherwise: {unknown: 'No Cilium status available'}

terms:
  secondary-addresses: ',"secondary-addresses":(?:null|\[(?:[^\]"]|"(?:[^"\\]|\\.)*")*\])'
