checks:
  workloads.nodes-ready:
    component: workloads
    observes: [kubelet]
    title: Node readiness
    outcomes:
      - if: seen workloads.text.node-not-ready
        failed: '{seen.name} is NotReady: its kubelet is not posting status or reports a problem'
      - {if: seen workloads.text.node-ready, healthy: 'No NotReady nodes found'}
    otherwise: {unknown: 'Node status was not queried from the API'}

signatures:
  workloads.text.node-not-ready:
    component: workloads
    title: Node is NotReady
    in: [workloads.pods]
    pattern: ^(?:node/)?(?P<name>[a-z0-9][\w.-]*) +NotReady\S* +\S+ +\d+[smhdy]\S* +v1\.

  workloads.text.node-ready:
    component: workloads
    health: healthy
    title: Node is Ready
    in: [workloads.pods]
    pattern: ^[a-z0-9][\w.-]* +Ready\S* +\S+ +\d+[smhdy]\S* +v1\.
