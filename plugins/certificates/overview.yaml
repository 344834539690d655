# Only certificates in use: an expired backup in the same directory is harmless.
overview:
  apiserver-certificates:
    shows: certificates
    title: API server, front proxy
    renewal: 'Administrator: kubeadm certs renew, or an upgrade'
    fact: certificate.not-after
    subjects:
      - '{path.apiserver-cert}'
      - '{path.apiserver-kubelet-client-cert}'
      - '{path.front-proxy-client-cert}'
      - 'served:6443'

  etcd-certificates:
    shows: certificates
    title: etcd server, peer, client
    renewal: 'Administrator: kubeadm certs renew, or an upgrade'
    fact: certificate.not-after
    subjects:
      - '{path.etcd-server-cert}'
      - '{path.etcd-peer-cert}'
      - '{path.etcd-client-cert}'
      - '{path.apiserver-etcd-client-cert}'
      - 'served:2379'
      - 'served:2380'

  kubeconfig-certificates:
    shows: certificates
    title: Control plane kubeconfigs
    renewal: 'Administrator: kubeadm certs renew, or an upgrade'
    fact: certificate.not-after
    subjects:
      - '{path.admin-kubeconfig} (client)'
      - '{path.super-admin-kubeconfig} (client)'
      - '{path.controller-manager-kubeconfig} (client)'
      - '{path.scheduler-kubeconfig} (client)'

  kubelet-client-certificates:
    shows: certificates
    title: kubelet client
    renewal: 'kubelet, if rotateCertificates is on'
    fact: certificate.not-after
    subjects:
      - '{path.kubelet-client-cert}'
      - '{path.kubelet-kubeconfig} (client)'

  kubelet-serving-certificates:
    shows: certificates
    title: kubelet serving
    renewal: 'Administrator, or kubelet with serverTLSBootstrap'
    fact: certificate.not-after
    # It is self-signed by default, and the API server does not verify it.
    optional: true
    subjects:
      - 'served:10250'

  ca-certificates:
    shows: certificates
    title: Certificate authorities
    renewal: 'Administrator: kubeadm never renews a CA'
    fact: certificate.not-after
    subjects:
      - '{path.ca-cert}'
      - '{path.etcd-ca-cert}'
      - '{path.front-proxy-ca-cert}'
