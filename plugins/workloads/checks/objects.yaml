commands:
  references:
    run: !file references.sh
  relations:
    run: !file relations.sh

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
    wave: 3
    title: API objects
    ask: kubectl get nodes,pods,events,services,pvc,pv,storageclasses,deployments,statefulsets -A -o json
    suggest: false
    run: na read-on-the-workstation
    syntax: text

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
  workloads.service-without-endpoints: {type: text, from: [workloads.objects], pattern: '^- NoEndpoints (?P<value>\S+)'}
  workloads.service-without-proxy: {type: text, from: [workloads.objects], pattern: '^- NoProxy (?P<value>\S+)'}
  node.ready: {type: text, from: [workloads.api-objects]}
  workloads.short-of-pods:
    type: int
    from: [workloads.objects]
    pattern: ' refused=\S| lacks-pods$'
    count: true
