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
    - kubelet.client-name same as certificate.pending-serving-node[*] of any node
    - kubelet.requests-serving-certificate is true
    - kubelet.client-name same as kubelet.handshake-refused[*] of any node
prior: 0.4
explains: [kubelet, workloads]
decidedBy: [kubelet.config, workloads.duties]
steps:
  - text: On a control plane node, check that the newest CSR of {kubelet.client-name} has only that node's name and addresses.
    command: csr=$(kubectl get csr --sort-by .metadata.creationTimestamp | grep 'kubelet-serving *system:node:'{kubelet.client-name}' ' | tail -n 1 | cut -d ' ' -f 1) && kubectl describe csr "$csr"
  - text: Approve that CSR.
    command: kubectl certificate approve "$csr"
    risk: An issued certificate cannot be revoked.
sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#kubelet-serving-certs']

facts:
  kubelet.requests-serving-certificate: {type: bool, from: [kubelet.config], pattern: '^serverTLSBootstrap: *(?P<value>true|false)\b'}
  kubelet.handshake-refused: {type: text, from: [workloads.duties], pattern: '^\S+ Node /(?P<value>\S+) unserved .*tls: internal error'}
  certificate.pending-serving-node: {type: text, from: [workloads.objects], pattern: '^\S+ CertificateSigningRequest /\S+ signer=kubernetes.io/kubelet-serving state= by=system:node:(?P<value>\S+)$'}
