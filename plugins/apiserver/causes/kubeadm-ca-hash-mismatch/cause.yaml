cause: kubeadm-ca-hash-mismatch
component: certificates
title: CA certificate hash mismatch in kubeadm join
sentence: The join command on {node} uses the hash of a different CA
object: {flag: --discovery-token-ca-cert-hash, in: kubeadm, actual: invalid}
messages:
  - 'cluster CA found in cluster-info ConfigMap is invalid: none of the public keys ... are pinned'
  - 'couldn''t validate the identity of the API Server'
why: >-
  kubeadm join validates the cluster CA public key against --discovery-token-ca-cert-hash. The hash is mistyped or comes from a previous installation
  or another cluster. If ca.crt contains several certificates, openssl x509 reads only the first.
impact: kubeadm join fails during discovery, and the node does not join the cluster.
diagnosis: >-
  kubeadm join reports that the CA in cluster-info is invalid or that its public key does not match the hash ("not
  pinned").
supports:
  - strong: seen apiserver.join.wrong-ca
prior: 0.2
explains: [workloads]
decidedBy: [certificates.files]
steps:
  - text: Compute the CA hash on a control plane node.
    command: openssl x509 -in {path.ca-cert} -noout -pubkey | openssl pkey -pubin -outform DER | sha256sum
  - text: Alternatively, print the full join command with kubeadm and check that it targets the right cluster.
    command: kubeadm token create --print-join-command
sources: [https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/]

signatures:
  apiserver.join.wrong-ca:
    component: certificates
    title: Cluster CA does not match the hash in the join command
    pattern:
      - 'cluster CA found in cluster-info \S+ is invalid'
      - 'public key sha256:\S+ not pinned'
      - 'none of the public keys \\*"?sha256:'
      - 'invalid (?:discovery )?token CA cert(?:ificate)? hash'
      - 'invalid public key hash'
      - 'unknown (?:public key )?hash format'
      - 'hash-format \S+ is not supported'
      - 'discovery-token-ca-cert-hash[^\n]*(?:invalid|unsupported|mismatch)'
