checks:
  runtime.restarts:
    component: runtime
    observes: [kubelet, etcd, apiserver, controller-manager, scheduler, kube-proxy, cni, coredns]
    title: Pod sandbox restarts
    state: true
    outcomes:
      - if: runtime.churning-pod-count at least 3
        failed: 'Pods keep restarting: {runtime.churning-pods}'
      - if: runtime.churning-pod-count at least 1
        degraded: 'A pod restarted repeatedly: {runtime.churning-pods}'
      # Pods that restart at the same moment look like a boot, unless the runtime has been up all along.
      - if: runtime.renewed-pods exists and runtime.started at most now-20m
        degraded: 'Pods keep restarting at the same moment: {runtime.renewed-pods}'
      - {if: runtime.churning-pod-count is 0, healthy: 'No pods are restarting repeatedly'}
    otherwise: {unknown: 'Pod restart counts are unknown'}

  runtime.sandboxes:
    component: runtime
    title: Sandbox cleanup
    outcomes:
      - if: runtime.notready-sandboxes at least 200
        degraded: '{runtime.notready-sandboxes} stopped pod sandboxes remain; listing them slows down the kubelet'
      - {if: runtime.notready-sandboxes exists, healthy: 'Sandboxes awaiting cleanup: {runtime.notready-sandboxes}'}
    otherwise: {unknown: 'No data on sandbox cleanup'}

facts:
  runtime.churning-pod-count: {type: int, from: [runtime.sandboxes, runtime.ctr]}
  runtime.churning-pods: {type: list, from: [runtime.sandboxes, runtime.ctr]}
  runtime.max-attempt: {type: int, from: [runtime.sandboxes, runtime.ctr]}
  runtime.notready-sandboxes: {type: int, from: [runtime.sandboxes, runtime.ctr]}
  runtime.renewed-pods: {type: list, from: [runtime.sandboxes, runtime.ctr]}
  sandbox-run.created: {type: moment, from: [runtime.sandboxes, runtime.ctr]}
  sandbox.attempt: {type: int, from: [runtime.sandboxes, runtime.ctr]}
  sandbox.count: {type: int, from: [runtime.sandboxes, runtime.ctr]}
  sandbox.created: {type: moment, from: [runtime.sandboxes, runtime.ctr], timeline: none}
  sandbox.state: {type: text, from: [runtime.sandboxes, runtime.ctr]}

probes:
  runtime.sandboxes:
    component: runtime
    writer: tenant
    title: Pod sandboxes
    ask: crictl pods
    run: 'cri pods -o json | sed ''s/\("kubectl.kubernetes.io\/last-applied-configuration": *\)".*"\(,\{0,1\}\)$/\1""\2/'' '
    anyOf: [crictl]
    syntax: json
    privilege: root
    seconds: 8
    kilobytes: 1024
    recognize: ^POD ID\s+|^[0-9a-f]{13}\s.*\s(Ready|NotReady)\s+\S+\s+\S+\s+\d+(\s+\S+)?\s*$
