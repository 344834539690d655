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
      - text: Renew all certificates that kubeadm manages, keeping their SANs.
        check: '[ -s {path.ca-key} ] && command -v kubeadm >/dev/null'
        run: kubeadm certs renew all --cert-dir {path.pki} --kubeconfig "$KEEP/none"
        touches:
          - '{path.pki}'
          - '{path.admin-kubeconfig}'
          - '{path.super-admin-kubeconfig}'
          - '{path.controller-manager-kubeconfig}'
          - '{path.scheduler-kubeconfig}'
        seconds: 120
      - restart-kube-apiserver
      - restart-kube-controller-manager
      - restart-kube-scheduler
    verify: control-plane-answers
