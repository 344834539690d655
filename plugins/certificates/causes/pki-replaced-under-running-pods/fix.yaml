fixes:
  reload-replaced-certificates:
    causes: [pki-replaced-under-running-pods]
    title: Restart the control plane to pick up the current certificate files
    effect: >-
      etcd and the API server on this node restart. With a single control plane node, the API is unavailable during the
      restart.
    risk: high
    downtime: 60
    interrupts: [etcd, apiserver, controller-manager, scheduler]
    snapshotsEtcd: true
    actions: [restart-etcd, restart-kube-apiserver, restart-kube-controller-manager, restart-kube-scheduler]
    verify: control-plane-answers
