commands:
  api-reader: {run: !file api-objects.sh}

probes:
  workloads.objects:
    component: workloads
    writer: control-plane
    wave: 2
    title: Pending API objects and their age
    ask: kubectl get nodes,deployments,daemonsets,csr -A
    run: !file objects.sh
    anyOf: [kubectl]
    privilege: root
    seconds: 15
    kilobytes: 128
    syntax: text
    when: kubelet.unit-active is active and not apiserver.livez is 0 and not apiserver.livez-failing[etcd] exists and not apiserver.readyz-failing[etcd*] exists

  workloads.api-objects:
    component: workloads
    writer: tenant
    wave: 2
    clusterWide: true
    title: API objects
    lane: api-objects
    ask: kubectl get nodes,pods,events,services,pvc,pv,storageclasses,deployments,statefulsets -A -o json
    suggest: false
    run: |
      {use:api-reader}
      {use:api-lists}
    anyOf: [kubectl]
    privilege: root
    seconds: 50
    kilobytes: 32768
    syntax: text
    when: apiserver.livez exists and not apiserver.livez is 0 and not apiserver.livez-failing[etcd] exists and not apiserver.readyz-failing[etcd*] exists

checks:
  # A pod that is not Ready becomes a symptom only after a delay, but its Service is down from the start.
  workloads.endpoints:
    component: workloads
    title: Ready endpoints of Services
    state: true
    outcomes:
      - if: workloads.service-without-endpoints exists
        degraded: 'None of the pods of Service {workloads.service-without-endpoints} is Ready. If they are still starting, run the diagnosis again in a minute'
      - if: workloads.service-without-proxy exists
        degraded: 'kube-proxy ignores Service {workloads.service-without-proxy} because of its label service.kubernetes.io/service-proxy-name, and no pod of that proxy was found'
    otherwise: {healthy: 'No Service with only unready pods was found'}

facts:
  workloads.service-without-endpoints: {type: text, from: [workloads.objects, workloads.api-objects], pattern: '^- NoEndpoints (?P<value>\S+)'}
  workloads.service-without-proxy: {type: text, from: [workloads.objects, workloads.api-objects], pattern: '^- NoProxy (?P<value>\S+)'}
  node.stalled: {type: text, from: [apiserver.objects], pattern: '^node (?P<subject>(?P<value>\S+)) stalls'}
  node.ready: {type: text, from: [workloads.api-objects]}
  workloads.short-of-pods:
    type: int
    from: [workloads.objects]
    pattern: ' refused=\S| lacks-pods$'
    count: true
