fixes:
  renew-expired-etcd-certificates:
    causes: [etcd-cert-expired]
    if:
      all:
        - certificate.validity[{path.ca-cert}] is valid
        - not certificate.validity[{path.etcd-ca-cert}] in [expired, not-yet-valid]
        # kubeadm renews only certificates it issued.
        - not certificate.validity[{path.etcd-pki}/ca.pem] exists
        # These need the recovery: a renewed member could not join the others, and the kubelet could not authenticate.
        - not certificate.validity[{path.etcd-peer-cert}] is expired on another node
        - not certificate.validity[{path.kubelet-client-cert}] is expired
        - any:
            - certificate.validity[{path.etcd-server-cert}] in [expired, not-yet-valid]
            - certificate.validity[{path.etcd-peer-cert}] in [expired, not-yet-valid]
    title: Renew the expired certificates, including etcd certificates
    effect: >-
      etcd and the API server on this node restart. With a single control plane node, the API is unavailable during the
      restart.
    risk: high
    downtime: 90
    interrupts: [etcd, apiserver, controller-manager, scheduler]
    snapshotsEtcd: true
    actions:
      - renew-etcd-server
      - renew-etcd-peer
      - renew-etcd-healthcheck-client
      - renew-apiserver
      - renew-apiserver-kubelet-client
      - renew-apiserver-etcd-client
      - renew-front-proxy-client
      - renew-admin-conf
      - renew-controller-manager-conf
      - renew-scheduler-conf
      - renew-super-admin-conf
      - restart-etcd
      - restart-kube-apiserver
      - restart-kube-controller-manager
      - restart-kube-scheduler
    verify: control-plane-answers

actions:
  renew-etcd-healthcheck-client:
    text: Renew the etcd health check client certificate.
    if: certificate.validity[{path.etcd-client-cert}] in [expired, not-yet-valid]
    run: |
      {use:kubeadm-renew}
      renew etcd-healthcheck-client
    check: '[ -s {path.etcd-ca-key} ] && command -v kubeadm >/dev/null'
    touches: ['{path.etcd-client-cert}', '{path.etcd-client-key}']
    seconds: 120

  renew-etcd-peer:
    text: Renew the etcd peer certificate.
    if: certificate.validity[{path.etcd-peer-cert}] in [expired, not-yet-valid]
    run: |
      {use:kubeadm-renew}
      renew etcd-peer
    check: '[ -s {path.etcd-ca-key} ] && command -v kubeadm >/dev/null'
    touches: ['{path.etcd-peer-cert}', '{path.etcd-peer-key}']
    seconds: 120

  renew-etcd-server:
    text: Renew the etcd serving certificate, keeping its SANs.
    if: certificate.validity[{path.etcd-server-cert}] in [expired, not-yet-valid]
    run: |
      {use:kubeadm-renew}
      renew etcd-server
    check: '[ -s {path.etcd-ca-key} ] && command -v kubeadm >/dev/null'
    touches: ['{path.etcd-server-cert}', '{path.etcd-server-key}']
    seconds: 120
