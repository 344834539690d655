cause: etcd-ca-mismatch
component: certificates
title: etcd certificate is signed by an untrusted CA
sentence: The etcd serving certificate on {node} is not signed by {path.etcd-ca-cert}
object: {certificate: '{path.etcd-server-cert}', actual: invalid, expected: valid, from: '{path.etcd-ca-cert}'}
messages:
  - 'transport: authentication handshake failed: ... x509: certificate signed by unknown authority'
  - 'rejected connection ... remote error: tls: bad certificate'
why: >-
  kube-apiserver trusts only the etcd CA when connecting to etcd, so it rejects the certificate and closes the
  connection. etcd itself keeps running.
impact: >-
  kube-apiserver cannot connect to this etcd member and fails to serve requests through it, although etcd is running.
diagnosis: The certificate on port 2379 or in etcd/server.crt is not signed by the etcd CA on disk.
proof:
  any:
    - certificate.signer[served:2379] is foreign
    - certificate.signer[{path.etcd-server-cert}] is foreign
supports:
  - moderate: seen certificates.log.etcd-unknown-authority
  - moderate: seen certificates.log.etcd-unknown-authority within 1 minutes
  - hint: seen certificates.log.etcd-client-refused
  - hint: seen certificates.log.etcd-client-refused within 1 minutes
contradicts:
  - {if: seen talos-config-ca-mismatch, weight: 5}
  - strong: certificate.signer[served:2379] is ok
  - moderate: seen time.log.drift
prior: 0.2
explains: [etcd]
decidedBy: [certificates.served, certificates.files]
repair:
  if: {all: ['certificate.validity[{path.etcd-ca-cert}] is valid', 'certificate.signer[{path.apiserver-etcd-client-cert}] is ok', etcd.flag-name exists]}
  file: '{path.etcd-server-cert}'
  do: regenerate
steps:
  - text: Back up {path.etcd-pki}.
    command: cp -a {path.etcd-pki} {path.etcd-pki}.bak-$(date +%Y%m%d%H%M%S)
  - text: Move etcd/server.crt and its key aside, then reissue the certificate from the current CA.
    command: mv {path.etcd-server-cert} {path.etcd-server-key} /root/ && kubeadm init phase certs etcd-server
    risk: Replaces etcd/server.crt and its key
  - text: >-
      Restart the etcd static pod: move its manifest out of the directory, wait for the container to stop, then move it
      back.
    command: mv {path.manifests}/etcd.yaml /root/ && sleep 20 && mv /root/etcd.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
sources: [https://kubernetes.io/docs/setup/best-practices/certificates/]
