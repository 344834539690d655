cause: kubelet-serving-cert-no-ip-san
component: certificates
title: 'kubelet serving certificate has no IP SANs'
sentence: 'kubelet serving certificate has no IP SANs'
object: {certificate: '{path.kubelet-pki}/kubelet.crt'}
why: 'By default, the kubelet uses a self-signed serving certificate that lists only its hostname. TLS verification fails for clients that connect by IP address, such as metrics-server.'
messages:
  - 'x509: cannot validate certificate for ... because it doesn''t contain any IP SANs'
impact: 'metrics-server is not ready, so kubectl top and autoscaling fail.'
diagnosis: The x509 error occurs when connecting to a kubelet (port 10250).
supports:
  - strong: seen certificates.log.kubelet-no-ip-san within 10 minutes
decidedBy: [certificates.served]
steps:
  - text: 'Set serverTLSBootstrap: true in {path.kubelet-config} and in the kubelet-config ConfigMap, then restart the kubelet.'
  - text: 'Review and approve the node''s CSR. You must also approve a new CSR at each certificate renewal.'
    command: 'kubectl get csr; kubectl certificate approve {your.csr}'
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#kubelet-serving-certs

signatures:
  certificates.log.kubelet-no-ip-san:
    component: certificates
    health: failed
    title: 'A client rejects the kubelet serving certificate: no IP SANs'
    in: ['*']
    pattern: ':10250/[^\n]*x509: cannot validate certificate for \S+ because it doesn.t contain any IP SANs'
