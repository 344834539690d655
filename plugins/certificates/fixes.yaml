fixes:
  reissue-etcd-server-certificate:
    causes: [etcd-ca-mismatch, etcd-cert-san-missing]
    if:
      all:
        - certificate.validity[{path.etcd-ca-cert}] is valid
        - certificate.signer[{path.apiserver-etcd-client-cert}] is ok
        - etcd.flag-name exists
        - apiserver.image-version exists
    title: Reissue the etcd serving certificate using the trusted etcd CA
    effect: >-
      etcd and the API server on this node restart. With a single control plane node, the API is unavailable during the
      restart.
    risk: high
    downtime: 90
    interrupts: [etcd, apiserver]
    snapshotsEtcd: true
    actions:
      - run: !file reissue-etcd-server-certificate.sh
        text: >-
          Generate the certificate with kubeadm in a separate directory, using the name and addresses from the etcd
          manifest, then install it.
        check: '[ -s {path.etcd-ca-key} ] && command -v kubeadm >/dev/null'
        touches: ['{path.etcd-server-cert}', '{path.etcd-server-key}']
        seconds: 120
      - restart-etcd
      - restart-kube-apiserver
    verify: control-plane-answers

  renew-expired-certificates:
    causes: [apiserver-cert-expired, apiserver-etcd-client-cert-expired, apiserver-cert-not-yet-valid]
    if:
      all:
        - certificate.validity[{path.ca-cert}] is valid
        - not certificate.validity[{path.etcd-ca-cert}] in [expired, not-yet-valid]
        - not:
            any:
              # kubeadm renews only certificates it issued.
              - certificate.validity[{path.etcd-pki}/node-*.pem] in [expired, not-yet-valid]
              - certificate.validity[{path.etcd-server-cert}] in [expired, not-yet-valid]
              - certificate.validity[{path.etcd-peer-cert}] in [expired, not-yet-valid]
              # The recovery also renews this one.
              - certificate.validity[{path.kubelet-client-cert}] is expired
    title: Renew the expired certificates
    effect: >-
      The API server on this node restarts. With a single control plane node, the API is unavailable during the restart.
    risk: high
    downtime: 60
    interrupts: [apiserver, controller-manager, scheduler]
    snapshotsEtcd: true
    actions:
      - renew-apiserver
      - renew-apiserver-kubelet-client
      - renew-apiserver-etcd-client
      - renew-front-proxy-client
      - renew-admin-conf
      - renew-controller-manager-conf
      - renew-scheduler-conf
      - renew-super-admin-conf
      - restart-kube-apiserver
      - restart-kube-controller-manager
      - restart-kube-scheduler
    verify: control-plane-answers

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
      - run: !file re-sign-etcd-certificates.sh
        text: Re-sign this node's expired etcd certificates with a 10-year validity, keeping their keys and SANs.
        check: '[ -s {path.etcd-ca-key} ] && [ -s {path.etcd-server-cert} ] && command -v openssl >/dev/null'
        touches: ['{path.etcd-server-cert}', '{path.etcd-client-cert}', '{path.apiserver-etcd-client-cert}']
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
  renew-admin-conf:
    text: Renew the client certificate in admin.conf, and in root's copy of it.
    if:
      fact: certificate.validity
      subject: '{path.admin-kubeconfig} (client)'
      in: [expired, not-yet-valid]
    run: |
      {use:kubeadm-renew}
      copy=$(! cmp -s {path.admin-kubeconfig} /root/.kube/config || echo yes)
      renew admin.conf || exit
      [ -z "$copy" ] || cmp -s {path.admin-kubeconfig} /root/.kube/config || install -m 600 {path.admin-kubeconfig} /root/.kube/config
    check: '[ -s {path.ca-key} ] && command -v kubeadm >/dev/null'
    touches: ['{path.admin-kubeconfig}', /root/.kube/config]
    seconds: 120

  renew-apiserver:
    text: Renew the API server certificate, keeping its SANs.
    if: certificate.validity[{path.apiserver-cert}] in [expired, not-yet-valid]
    run: |
      {use:kubeadm-renew}
      renew apiserver
    check: '[ -s {path.ca-key} ] && command -v kubeadm >/dev/null'
    touches: ['{path.apiserver-cert}', '{path.apiserver-key}']
    seconds: 120

  renew-apiserver-etcd-client:
    text: Renew the API server client certificate for etcd.
    if: certificate.validity[{path.apiserver-etcd-client-cert}] in [expired, not-yet-valid]
    run: |
      {use:kubeadm-renew}
      renew apiserver-etcd-client
    check: '[ -s {path.etcd-ca-key} ] && command -v kubeadm >/dev/null'
    touches: ['{path.apiserver-etcd-client-cert}', '{path.apiserver-etcd-client-key}']
    seconds: 120

  renew-apiserver-kubelet-client:
    text: Renew the API server client certificate for kubelets.
    if: certificate.validity[{path.apiserver-kubelet-client-cert}] in [expired, not-yet-valid]
    run: |
      {use:kubeadm-renew}
      renew apiserver-kubelet-client
    check: '[ -s {path.ca-key} ] && command -v kubeadm >/dev/null'
    touches: ['{path.apiserver-kubelet-client-cert}', '{path.apiserver-kubelet-client-key}']
    seconds: 120

  renew-controller-manager-conf:
    text: Renew the client certificate in controller-manager.conf.
    if:
      fact: certificate.validity
      subject: '{path.controller-manager-kubeconfig} (client)'
      in: [expired, not-yet-valid]
    run: |
      {use:kubeadm-renew}
      renew controller-manager.conf
    check: '[ -s {path.ca-key} ] && command -v kubeadm >/dev/null'
    touches: ['{path.controller-manager-kubeconfig}']
    seconds: 120

  renew-front-proxy-client:
    text: Renew the front proxy client certificate.
    if: certificate.validity[{path.front-proxy-client-cert}] in [expired, not-yet-valid]
    run: |
      {use:kubeadm-renew}
      renew front-proxy-client
    check: '[ -s {path.front-proxy-ca-key} ] && command -v kubeadm >/dev/null'
    touches: ['{path.front-proxy-client-cert}', '{path.front-proxy-client-key}']
    seconds: 120

  renew-scheduler-conf:
    text: Renew the client certificate in scheduler.conf.
    if:
      fact: certificate.validity
      subject: '{path.scheduler-kubeconfig} (client)'
      in: [expired, not-yet-valid]
    run: |
      {use:kubeadm-renew}
      renew scheduler.conf
    check: '[ -s {path.ca-key} ] && command -v kubeadm >/dev/null'
    touches: ['{path.scheduler-kubeconfig}']
    seconds: 120

  renew-super-admin-conf:
    text: Renew the client certificate in super-admin.conf.
    if:
      fact: certificate.validity
      subject: '{path.super-admin-kubeconfig} (client)'
      in: [expired, not-yet-valid]
    run: |
      {use:kubeadm-renew}
      renew super-admin.conf
    check: '[ -s {path.ca-key} ] && command -v kubeadm >/dev/null'
    touches: ['{path.super-admin-kubeconfig}']
    seconds: 120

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
