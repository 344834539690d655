cause: kubelet-serving-csr-pending
component: kubelet
title: The kubelet has no serving certificate, because its CSR is not approved
sentence: 'The kubelet on {node} has no serving certificate: its CSR is not approved'
object: {apiObject: 'CertificateSigningRequest of system:node:{kubelet.client-name}', actual: Pending, expected: Approved, component: certificates}
messages:
  - 'https://...:10250/...: remote error: tls: internal error'
  - 'no serving certificate available for the kubelet'
why: With serverTLSBootstrap, the kubelet requests its serving certificate from the cluster. Nothing approves such a request by default.
impact: kubectl logs, kubectl exec and metrics fail for the pods on this node.
diagnosis: serverTLSBootstrap is enabled, the API server's TLS handshake with the kubelet fails, and a CSR is pending.
proof:
  all:
    - certificate.pending-serving-request exists on any node
    - kubelet.requests-serving-certificate is true
    - kubelet.client-name same as kubelet.handshake-refused of any node
prior: 0.4
explains: [kubelet, workloads]
decidedBy: [kubelet.config, workloads.duties]
steps:
  - text: Check that the names and addresses in the newest pending CSR of {kubelet.client-name} belong to the node, and approve it.
    command: kubectl describe csr
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#kubelet-serving-certs']

facts:
  kubelet.requests-serving-certificate: {type: bool, from: [kubelet.config], pattern: '^serverTLSBootstrap: *(?P<value>true|false)\b'}
  kubelet.handshake-refused: {type: text, from: [workloads.duties], pattern: '^\S+ Node /(?P<value>\S+) unserved .*tls: internal error'}
  certificate.pending-serving-request: {type: text, from: [workloads.objects], pattern: '^\S+ CertificateSigningRequest /(?P<value>\S+) signer=kubernetes.io/kubelet-serving state=$'}
