cause: apiserver-cert-not-yet-valid
component: certificates
title: API server certificate is not yet valid
sentence: 'The kube-apiserver certificate on {node} is not yet valid: the clock was ahead when it was issued'
object: {certificate: '{path.apiserver-cert}', actual: invalid, expected: valid}
messages:
  - 'x509: certificate has expired or is not yet valid: current time ... is before'
why: >-
  All clients reject the certificate until its start date. The node clock is synchronized with a time server, so the
  certificate dates are wrong.
impact: kubectl, kubelets, and controllers fail with x509 errors until the certificate's start date.
diagnosis: >-
  The node clock is synchronized, but the certificate on port 6443 has a start date in the future. If the port serves no certificate, apiserver.crt is
  checked instead.
proof:
  all:
    - any:
        - certificate.validity[served:6443] is not-yet-valid
        - all:
            - certificate.validity[{path.apiserver-cert}] is not-yet-valid
            - not certificate.validity[served:6443] exists
    - check time.synchronized is healthy
supports:
  - strong: certificate.validity[served:6443] is not-yet-valid
  - strong: certificate.validity[{path.apiserver-cert}] is not-yet-valid
  - moderate: seen time.log.not-yet-valid
  - moderate: seen time.log.not-yet-valid within 10 minutes and static-pods.running[kube-apiserver] is true
prior: 0.2
explains: [apiserver]
decidedBy: [certificates.served, time.sync]
repair:
  if: certificate.validity[{path.ca-cert}] is valid and not certificate.validity[{path.etcd-ca-cert}] in [expired, not-yet-valid]
  changes:
    - {file: '{path.apiserver-cert}', do: regenerate}
    - {if: 'certificate.validity[{path.pki}/apiserver-kubelet-client.crt] is not-yet-valid', file: '{path.pki}/apiserver-kubelet-client.crt', do: regenerate}
    - {if: 'certificate.validity[{path.pki}/apiserver-etcd-client.crt] is not-yet-valid', file: '{path.pki}/apiserver-etcd-client.crt', do: regenerate}
    - {if: 'certificate.validity[{path.pki}/front-proxy-client.crt] is not-yet-valid', file: '{path.pki}/front-proxy-client.crt', do: regenerate}
    - {if: 'certificate.validity[{path.pki}/etcd/server.crt] is not-yet-valid', file: '{path.pki}/etcd/server.crt', do: regenerate}
    - {if: 'certificate.validity[{path.pki}/etcd/peer.crt] is not-yet-valid', file: '{path.pki}/etcd/peer.crt', do: regenerate}
    - {if: 'certificate.validity[{path.pki}/etcd/healthcheck-client.crt] is not-yet-valid', file: '{path.pki}/etcd/healthcheck-client.crt', do: regenerate}
    - {if: {fact: certificate.validity, subject: '{path.admin-kubeconfig} (client)', is: not-yet-valid}, file: '{path.admin-kubeconfig}', do: regenerate}
    - {if: {fact: certificate.validity, subject: '{path.super-admin-kubeconfig} (client)', is: not-yet-valid}, file: '{path.super-admin-kubeconfig}', do: regenerate}
    - {if: {fact: certificate.validity, subject: '{path.controller-manager-kubeconfig} (client)', is: not-yet-valid}, file: '{path.controller-manager-kubeconfig}', do: regenerate}
    - {if: {fact: certificate.validity, subject: '{path.scheduler-kubeconfig} (client)', is: not-yet-valid}, file: '{path.scheduler-kubeconfig}', do: regenerate}
steps:
  - text: Verify that the time is correct on every node.
    command: chronyc tracking
  - text: Back up {path.pki}.
    command: cp -a {path.pki} {path.pki}.bak-$(date +%Y%m%d%H%M%S)
  - text: Renew apiserver.crt.
    command: kubeadm certs renew apiserver
    risk: Overwrites apiserver.crt and apiserver.key
  - text: >-
      Restart the kube-apiserver static pod: move its manifest out of the directory, wait for the container to stop,
      then move it back.
    command: mv {path.manifests}/kube-apiserver.yaml /root/ && sleep 20 && mv /root/kube-apiserver.yaml {path.manifests}/
    risk: The API is unavailable for a few seconds
sources: [https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/]
