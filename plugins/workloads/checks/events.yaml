probes:
  workloads.events:
    component: workloads
    writer: tenant
    wave: 2
    title: Cluster Warning events
    ask: kubectl get events -A --sort-by=.lastTimestamp
    run: !file events.sh
    anyOf: [kubectl]
    privilege: root
    seconds: 8
    kilobytes: 192
    keep: tail
    syntax: text
    when: kubelet.unit-active is active and not apiserver.livez is 0 and not apiserver.livez-failing[etcd] exists and not apiserver.readyz-failing[etcd*] exists
