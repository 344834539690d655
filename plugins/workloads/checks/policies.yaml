probes:
  workloads.policies:
    component: workloads
    suggest: false
    writer: tenant
    wave: 2
    title: 'RBAC, admission and scheduling objects'
    ask: kubectl get clusterrolebindings,limitranges,validatingwebhookconfigurations -A
    run: !file policies.sh
    anyOf: [kubectl]
    privilege: root
    seconds: 10
    kilobytes: 128
    syntax: text
    when: kubelet.unit-active is active and not apiserver.livez is 0 and not apiserver.livez-failing[etcd] exists and not apiserver.readyz-failing[etcd*] exists
