probes:
  workloads.duties:
    component: workloads
    writer: control-plane
    wave: 2
    title: 'Leader leases, objects stuck in Terminating and connectivity from the API server to kubelets'
    ask: kubectl -n kube-system get leases -o yaml; kubectl get namespaces; kubectl get --raw /api/v1/nodes/NODE/proxy/healthz
    run: !file duties.sh
    anyOf: [kubectl]
    privilege: root
    seconds: 20
    kilobytes: 32
    syntax: text
    when: apiserver.livez exists and not apiserver.livez is 0 and not apiserver.livez-failing[etcd] exists and not apiserver.readyz-failing[etcd*] exists
