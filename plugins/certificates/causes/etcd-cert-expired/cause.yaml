cause: etcd-cert-expired
component: certificates
title: etcd certificate has expired
sentence: An etcd certificate on {node} has expired
object:
  # kubeadm issues them together, so they expire together: one fault.
  - if:
      all:
        - certificate.not-after[{path.apiserver-cert}] exists
        - certificate.validity[{path.apiserver-cert}] is expired
        - certificate.validity[{path.etcd-server-cert}] is expired or certificate.validity[{path.apiserver-etcd-client-cert}] is expired
    certificate: '{path.pki}'
    actual: expired
    expected: valid
    sentence: The control plane certificates on {node} expired on {certificate.not-after}
  - if: 'certificate.validity[served:2379] is expired or certificate.validity[{path.etcd-server-cert}] is expired'
    certificate: '{path.etcd-server-cert}'
    actual: expired
    expected: valid
  - if: 'certificate.validity[served:2380] is expired or certificate.validity[{path.etcd-peer-cert}] is expired'
    certificate: '{path.etcd-peer-cert}'
    actual: expired
    expected: valid
  - {certificate: '{path.etcd-pki}', actual: expired, expected: valid}
messages:
  - 'transport: authentication handshake failed: ... x509: certificate has expired or is not yet valid'
  - 'rejected connection ... remote error: tls: bad certificate'
  - 'The connection to the server ...:6443 was refused - did you specify the right host or port?'
why: >-
  kube-apiserver and the other etcd members reject the certificate, so reads and writes fail and kube-apiserver goes
  down.
impact: >-
  Client or peer connections to etcd fail. Cluster data cannot be read or written through this member, and
  kube-apiserver goes down.
diagnosis: >-
  An etcd certificate has expired: either one served on port 2379 or 2380, or one on disk (etcd/server.crt or
  etcd/peer.crt).
proof:
  all:
    - any: ['certificates.expired-file[{path.etcd-pki}/*] exists', true] # only quoted
    - any:
        - certificate.validity[served:2379] is expired
        - certificate.validity[served:2380] is expired
        - certificate.validity[{path.etcd-server-cert}] is expired
        - certificate.validity[{path.etcd-peer-cert}] is expired
excludedBy:
  any:
    - all:
        - certificate.validity[served:2379] is expired
        - certificate.validity[{path.etcd-server-cert}] is valid
    - all:
        - certificate.validity[served:2379] is valid
        - certificate.validity[{path.etcd-server-cert}] is valid
        - certificate.validity[{path.etcd-peer-cert}] is valid
supports:
  - moderate: seen etcd.log.rejected within 10 minutes
  - moderate: seen certificates.log.etcd-expired
  - moderate: seen certificates.log.etcd-expired within 1 minutes
  - strong: seen certificates.table.etcd-expired
contradicts:
  - moderate: seen certificates.log.etcd-client-expired and not seen certificates.files.expired
prior: 0.3
explains: [etcd]
decidedBy: [certificates.served, certificates.files]
steps:
  - text: Back up {path.pki}.
    command: cp -a {path.pki} {path.pki}.bak-$(date +%Y%m%d%H%M%S)
  - text: >-
      Renew the etcd certificates. kubeadm does not manage certificates created by Kubespray; re-sign those with the
      etcd CA. If the other certificates have expired too, use "renew all", and restart every control plane pod.
    command: kubeadm certs renew etcd-server && kubeadm certs renew etcd-peer && kubeadm certs renew etcd-healthcheck-client
    risk: Overwrites the etcd certificates
  - text: >-
      Restart the etcd static pod: move its manifest out of the directory, wait for the container to stop, then move it
      back.
    command: mv {path.manifests}/etcd.yaml /root/ && sleep 20 && mv /root/etcd.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
  - text: Instead of these steps, you can use the guided recovery certificates.
recovery:
  # kubeadm cannot renew the etcd certificates of Kubespray; a fix does. The flag tells if the files were not read.
  - if: etcd.flag-cert-file contains /etcd/server.crt or not certificate.validity[{path.etcd-pki}/ca.pem] exists
    use: certificates
sources: [https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/]

signatures:
  certificates.table.etcd-expired:
    component: certificates
    title: 'kubeadm: etcd certificate has expired'
    pattern: ^etcd-(?:server|peer)\s+\w{3} \d\d, \d{4} \d\d:\d\d UTC\s+<invalid>

  etcd.log.rejected:
    component: etcd
    health: degraded
    title: etcd rejects connections
    pattern: rejected connection [^\n]*(?:remote error|certificate|no such file|authority)
