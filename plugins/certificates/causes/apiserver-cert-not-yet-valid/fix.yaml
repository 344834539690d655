fixes:
  renew-future-certificates:
    causes: [apiserver-cert-not-yet-valid]
    if: certificate.validity[{path.ca-cert}] is valid and not certificate.validity[{path.etcd-ca-cert}] in [expired, not-yet-valid]
    title: Renew the certificates with the current date
    effect: >-
      The API server on this node restarts. With a single control plane node, the API is unavailable during the restart.
    risk: high
    downtime: 60
    interrupts: [apiserver, controller-manager, scheduler]
    snapshotsEtcd: true
    actions:
      - {use: renew-certificate, with: {name: apiserver, pair: '{path.pki}/apiserver'}}
      - if: certificate.validity[{path.pki}/apiserver-kubelet-client.crt] is not-yet-valid
        use: renew-certificate
        with: {name: apiserver-kubelet-client, pair: '{path.pki}/apiserver-kubelet-client'}
      - if: certificate.validity[{path.pki}/apiserver-etcd-client.crt] is not-yet-valid
        use: renew-certificate
        with: {name: apiserver-etcd-client, pair: '{path.pki}/apiserver-etcd-client'}
      - if: certificate.validity[{path.pki}/front-proxy-client.crt] is not-yet-valid
        use: renew-certificate
        with: {name: front-proxy-client, pair: '{path.pki}/front-proxy-client'}
      - if: certificate.validity[{path.pki}/etcd/server.crt] is not-yet-valid
        use: renew-certificate
        with: {name: etcd-server, pair: '{path.pki}/etcd/server'}
      - if: certificate.validity[{path.pki}/etcd/peer.crt] is not-yet-valid
        use: renew-certificate
        with: {name: etcd-peer, pair: '{path.pki}/etcd/peer'}
      - if: certificate.validity[{path.pki}/etcd/healthcheck-client.crt] is not-yet-valid
        use: renew-certificate
        with: {name: etcd-healthcheck-client, pair: '{path.pki}/etcd/healthcheck-client'}
      - if: {fact: certificate.validity, subject: '{path.admin-kubeconfig} (client)', is: not-yet-valid}
        use: renew-kubeconfig
        with: {file: '{path.admin-kubeconfig}', name: admin.conf}
      - if: {fact: certificate.validity, subject: '{path.super-admin-kubeconfig} (client)', is: not-yet-valid}
        use: renew-kubeconfig
        with: {file: '{path.super-admin-kubeconfig}', name: super-admin.conf}
      - if: &controller-manager-is-early {fact: certificate.validity, subject: '{path.controller-manager-kubeconfig} (client)', is: not-yet-valid}
        use: renew-kubeconfig
        with: {file: '{path.controller-manager-kubeconfig}', name: controller-manager.conf}
      - if: &scheduler-is-early {fact: certificate.validity, subject: '{path.scheduler-kubeconfig} (client)', is: not-yet-valid}
        use: renew-kubeconfig
        with: {file: '{path.scheduler-kubeconfig}', name: scheduler.conf}
      - restart-kube-apiserver
      - if: *controller-manager-is-early
        use: restart-kube-controller-manager
      - if: *scheduler-is-early
        use: restart-kube-scheduler
    verify: control-plane-answers
