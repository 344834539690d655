fixes:
  regenerate-apiserver-loopback-certificate:
    causes: [apiserver-loopback-cert-expired]
    title: Restart the API server to regenerate its loopback certificate
    effect: >-
      The API server on this node restarts. With a single control plane node, the API is unavailable during the restart.
    risk: moderate
    downtime: 30
    interrupts: [apiserver]
    actions: [restart-kube-apiserver]
    verify: api-answers
