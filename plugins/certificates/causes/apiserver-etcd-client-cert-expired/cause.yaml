cause: apiserver-etcd-client-cert-expired
component: certificates
title: kube-apiserver etcd client certificate has expired
sentence: apiserver-etcd-client.crt on {node} expired on {certificate.not-after}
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
  - {certificate: '{path.apiserver-etcd-client-cert}', actual: expired, expected: valid}
messages:
  - 'failed to verify client certificate: x509: certificate has expired or is not yet valid'
  - 'remote error: tls: expired certificate'
  - 'The connection to the server ...:6443 was refused - did you specify the right host or port?'
why: etcd is healthy but rejects the connection, so kube-apiserver cannot start or serve requests.
impact: kube-apiserver cannot connect to etcd, and the API on this node is unavailable.
diagnosis: apiserver-etcd-client.crt has expired, but the etcd serving certificate has not.
proof:
  all:
    - any: ['certificates.expired-file[{path.apiserver-etcd-client-cert}] exists', true] # only quoted
    - certificate.validity[{path.apiserver-etcd-client-cert}] is expired
excludedBy: certificate.validity[{path.etcd-server-cert}] is expired
supports:
  - moderate: seen certificates.log.etcd-client-either-end
  - strong: certificate.validity[{path.apiserver-etcd-client-cert}] is expired
  - moderate: seen certificates.log.etcd-client-expired
  - moderate: seen certificates.log.etcd-client-expired within 1 minutes
  - strong: seen certificates.table.etcd-client-expired
  - hint: seen certificates.log.etcd-client-refused
  - hint: seen certificates.log.etcd-client-refused within 1 minutes
contradicts:
  - strong: certificate.validity[{path.apiserver-etcd-client-cert}] is valid
prior: 0.3
explains: [apiserver]
decidedBy: [certificates.files]
steps:
  - text: Back up {path.pki}.
    command: cp -a {path.pki} {path.pki}.bak-$(date +%Y%m%d%H%M%S)
  - text: >-
      Renew apiserver-etcd-client.crt. kubeadm does not manage certificates created by Kubespray; re-sign those with the
      etcd CA. If the other certificates have expired too, use "renew all", and restart every control plane pod.
    command: kubeadm certs renew apiserver-etcd-client
    risk: Overwrites apiserver-etcd-client.crt
  - text: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the container to stop,
      then move it back.
    command: mv {path.manifests}/kube-apiserver.yaml /root/ && sleep 20 && mv /root/kube-apiserver.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
recovery:
  # kubeadm cannot renew the etcd certificates of Kubespray; a fix does. The flag tells if the files were not read.
  - if: etcd.flag-cert-file contains /etcd/server.crt or not certificate.validity[{path.etcd-pki}/ca.pem] exists
    use: certificates
sources: [https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/]

signatures:
  certificates.table.etcd-client-expired:
    component: certificates
    title: 'kubeadm: apiserver-etcd-client certificate has expired'
    pattern: ^apiserver-etcd-client\s+\w{3} \d\d, \d{4} \d\d:\d\d UTC\s+<invalid>
