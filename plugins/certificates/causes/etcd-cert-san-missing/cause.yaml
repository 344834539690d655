cause: etcd-cert-san-missing
component: certificates
title: etcd address is missing from the certificate SANs
sentence: The etcd serving certificate on {node} has no SAN for the address that clients connect to
object:
  - if: 'certificate.names-complete[served:2379] is false or certificate.names-complete[{path.etcd-server-cert}] is false'
    certificate: '{path.etcd-server-cert}'
    actual: '{certificate.names}'
    expected: '{certificate.names-missing}'
  - {certificate: '{path.etcd-server-cert}'}
messages:
  - 'transport: authentication handshake failed: ... x509: certificate is valid for ..., not'
why: kube-apiserver or other etcd members connect to an address missing from the SANs and reject the certificate.
impact: >-
  Connections to etcd at the address missing from the SANs fail with x509 errors, which can make the API unavailable.
diagnosis: The certificate on port 2379 or in etcd/server.crt lacks a required SAN, and no CA mismatch is detected.
proof:
  all:
    - any:
        - certificate.names-complete[served:2379] is false
        - certificate.names-complete[{path.etcd-server-cert}] is false
    - not certificate.signer[{path.etcd-server-cert}] is foreign
    - not certificate.signer[served:2379] is foreign
supports:
  - moderate: seen certificates.log.etcd-wrong-name
  - moderate: seen certificates.log.etcd-wrong-name within 1 minutes
  - strong: seen certificates.log.etcd-wrong-name 2 times
contradicts:
  - strong: certificate.names-complete[served:2379] is true
prior: 0.15
explains: [etcd]
decidedBy: [certificates.served]
repair:
  if: {all: ['certificate.validity[{path.etcd-ca-cert}] is valid', 'certificate.signer[{path.apiserver-etcd-client-cert}] is ok', etcd.flag-name exists]}
  file: '{path.etcd-server-cert}'
  do: regenerate
steps:
  - text: Back up {path.etcd-pki}.
    command: cp -a {path.etcd-pki} {path.etcd-pki}.bak-$(date +%Y%m%d%H%M%S)
  - text: Add the missing address to serverCertSANs in the kubeadm config and reissue etcd/server.crt.
    command: mv {path.etcd-server-cert} {path.etcd-server-key} /root/ && kubeadm init phase certs etcd-server --config kubeadm.yaml
    risk: Replaces etcd/server.crt and its key
  - text: >-
      Restart the etcd static pod: move its manifest out of the directory, wait for the container to stop, then move it
      back.
    command: mv {path.manifests}/etcd.yaml /root/ && sleep 20 && mv /root/etcd.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
sources: [https://kubernetes.io/docs/setup/best-practices/certificates/]
