probes:
  workloads.objects:
    component: workloads
    writer: control-plane
    wave: 2
    title: What waits in the API, and since when
    ask: kubectl get nodes,deployments,daemonsets,csr -A
    run: !file objects.sh
    anyOf: [kubectl]
    rights: root
    seconds: 10
    kilobytes: 128
    syntax: text
    when: kubelet.unit-active is active and not apiserver.livez is 0

facts:
  workloads.short-of-pods:
    type: int
    from: [workloads.objects]
    pattern: ' refused=\S| lacks-pods$'
    count: true
