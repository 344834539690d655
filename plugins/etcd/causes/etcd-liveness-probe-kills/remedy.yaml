remedies:
  etcd-probe-asks-the-member:
    causes: [etcd-liveness-probe-kills]
    if: etcd.serializable-health is "true" and etcd.probe-path is /health
    title: Let the probe ask after this member alone
    effect: The kubelet restarts etcd once; its data stays. Never tried on a live node.
    risk: moderate
    downtime: 30
    interrupts: [etcd]
    snapshotsEtcd: true
    actions:
      - edit: '{path.manifests}/etcd.yaml'
        format: yaml
        text: Let it ask for serializable health, which needs no leader.
        changes:
          - {set: [spec, containers, 0, livenessProbe, httpGet, path], to: '/health?serializable=true'}
    verify:
      command: curl -sf --max-time 3 'http://127.0.0.1:2381/health?serializable=true' | grep -q true
      says: the member says that it is well
      stable: 60
      within: 300
