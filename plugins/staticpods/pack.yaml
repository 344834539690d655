components:
  static-pods:
    name: Static pods
    layer: 35
    log: kubelet.journal
    ownsFiles: false
    roles: [control-plane]
    presentIf: static-pods.control-plane is true or static-pods.has-manifest is true
    needs:
      - {component: kubelet, why: 'The kubelet starts static pods directly, without the API server.'}
    card:
      icon: logs
      lane: runtime
      row: 2
      status:
        - {if: check static-pods.started is failed and check runtime.restarts is failed, failed: Restarting}
        - {if: check static-pods.started is failed, degraded: Not all running}
        - {if: check static-pods.valid is healthy, healthy: Manifests valid}
