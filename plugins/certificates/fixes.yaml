fixes:
  re-sign-etcd-certificates:
    causes: [etcd-cert-expired, apiserver-etcd-client-cert-expired]
    if: certificate.validity[{path.etcd-pki}/ca.pem] is valid
    title: Re-sign the expired etcd certificates with the etcd CA
    effect: >-
      etcd and the API server on this node restart. With a single control plane node, the API is unavailable during the
      restart.
    risk: high
    downtime: 90
    interrupts: [etcd, apiserver]
    snapshotsEtcd: true
    actions:
      - if: certificate.validity[{path.etcd-server-cert}] is expired
        use: re-sign-etcd-certificate
        with: {file: '{path.etcd-server-cert}'}
      - if: certificate.validity[{path.etcd-client-cert}] is expired
        use: re-sign-etcd-certificate
        with: {file: '{path.etcd-client-cert}'}
      - if: certificate.validity[{path.apiserver-etcd-client-cert}] is expired
        use: re-sign-etcd-certificate
        with: {file: '{path.apiserver-etcd-client-cert}'}
      - restart-etcd
      - restart-kube-apiserver
    verify: control-plane-answers

commands:
  api-is-up:
    run: kubectl --cache-dir=/dev/null --kubeconfig {path.admin-kubeconfig} --request-timeout 5s get --raw /livez >/dev/null || exit 1

  control-plane-runs:
    run: !file control-plane-runs.sh

  etcd-pair:
    run: !file etcd-pair.sh

  kubeadm-renew:
    run: |
      renew() {
          if kubeadm certs renew --help >/dev/null 2>&1; then kubeadm certs renew "$@"; else kubeadm alpha certs renew "$@"; fi
      }

actions:
  restart-etcd:
    text: Restart etcd.
    unit: static-pod:etcd
    do: restart

  restart-kube-apiserver:
    text: Stop the API server container so the kubelet restarts it.
    unit: static-pod:kube-apiserver
    do: restart

  restart-kube-controller-manager:
    text: Restart the controller manager.
    unit: static-pod:kube-controller-manager
    do: restart

  restart-kube-scheduler:
    text: Restart the scheduler.
    unit: static-pod:kube-scheduler
    do: restart

verifications:
  api-answers:
    says: the API server serves cluster data
    command: |
      {use:api-is-up}
      {use:cluster-data-is-served}
    stable: 30
    within: 240

  control-plane-answers:
    says: all control plane containers on this node are running, and its API server serves cluster data
    command: |
      {use:control-plane-runs}
      {use:api-is-up}
      {use:cluster-data-is-served}
    stable: 30
    within: 300
