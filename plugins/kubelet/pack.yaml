components:
  kubelet:
    name: kubelet
    impact: {order: 40, text: 'No pod can start or restart on {node}.'}
    layer: 30
    listens: ['127.0.0.1:10248']
    log: kubelet.journal
    mainService: true
    runningIf: kubelet.healthz is ok
    uses: [apiserver, etcd, network, firewall, cni, static-pods]
    startedFact: kubelet.started
    startedSeen: kubelet.log.started
    looping:
      any:
        - kubelet.unit-sub is auto-restart
        - kubelet.restarts at least 3 and kubelet.started at least now-30s
        - kubelet.restarts at least 3 and kubelet.unit-active is activating and kubelet.started at least now-90s
    needs:
      - {component: runtime, why: The kubelet starts every pod through the container runtime.}
      - {component: host, why: 'The kubelet depends on the node''s disk, memory and kernel settings.'}
      - {component: certificates, why: 'The kubelet authenticates to the API server with its client certificate.'}
    reportsTo:
      - component: apiserver
        otherNodes: true
        primary: true
        why: The kubelet registers its node with the API server. It starts and runs static pods without it.
    card:
      icon: kubelet
      lane: runtime
      row: 1
      versionFacts: [kubelet.version]
      status:
        - if: kubelet.unit-sub is auto-restart and kubelet.restarts at least 2
          failed: 'Restart loop · {kubelet.restarts} restarts'
        - {if: check kubelet.running is failed, failed: Not running}
        - {if: check kubelet.healthz is failed, failed: Health check fails}
        - if: check runtime.cgroup-driver is failed and kubelet.healthz is ok and kubelet.cgroup-driver exists
          healthy: 'Running · driver: {kubelet.cgroup-driver}'
        - {if: kubelet.healthz is ok, healthy: Running}
        - {if: kubelet.healthz is ok, degraded: Running with issues}
        - {if: kubelet.excerpt is true and check cni.ready is failed, unknown: NotReady}

cycles:
  kubelet-cannot-renew:
    kind: real
    from: kubelet
    to: apiserver
    if:
      all:
        - seen kubelet.log.client-expired or (kubelet.client-certificate-expired is true and kubelet.unit-sub is auto-restart)
        - not check time.plausible is failed
    title: 'The kubelet needs the API to renew its certificate, but needs a valid certificate to access the API'
    text: >-
      This is a real circular dependency. The kubelet on {node} renews its client certificate through the API server,
      which requires a valid one. The certificate has expired, so the kubelet exits at startup; on a control plane node
      it does not even start the API server needed for signing. The certificate will not renew automatically.
    edgeWhy: 'Real dependency: new certificates are signed only through the API. Break the cycle here'
    cut: >-
      Issue a certificate without the API: on a control plane node, run kubeadm kubeconfig user --org system:nodes --client-name system:node:NAME to
      generate a kubelet.conf from the CA on disk. Then remove kubelet-client-current.pem, install the new file and restart the kubelet. For a worker,
      generate the file the same way, or rejoin with a new token.
