fixes:
  make-etcd-probe-serializable:
    causes: [etcd-liveness-probe-kills]
    if: etcd.serializable-health is "true" and etcd.probe-path is /health
    title: Make the liveness probe check only the local etcd member
    effect: 'The kubelet restarts etcd once; data is preserved. This fix has not been tested on a live node.'
    risk: moderate
    downtime: 30
    interrupts: [etcd]
    snapshotsEtcd: true
    actions:
      - edit: '{path.manifests}/etcd.yaml'
        format: yaml
        text: Switch the probe to the serializable health check, which needs no leader.
        changes:
          - {set: [spec, containers, 0, livenessProbe, httpGet, path], to: '/health?serializable=true'}
    verify:
      command: curl -sf --max-time 3 'http://127.0.0.1:2381/health?serializable=true' | grep -q true
      says: the etcd member reports healthy
      stable: 60
      within: 300
