cause: kubelet-stale-ca-after-rotation
component: certificates
title: kubelet still trusts the old CA
sentence: The CA in kubelet.conf on {node} does not match {path.ca-cert}
object: {certificate: '{path.kubelet-kubeconfig}', from: '{path.ca-cert}'}
messages:
  - 'Unable to register node ... x509: certificate signed by unknown authority'
  - 'failed to list *v1.Node: ... x509: certificate signed by unknown authority'
why: >-
  After a CA rotation, the CA data in kubelet.conf must also be updated. Until then, the kubelet rejects the API server
  certificate.
impact: The kubelet cannot connect to the API server, and the node becomes NotReady.
diagnosis: 'The CA in kubelet.conf differs from ca.crt. If admin.conf exists, its CA matches ca.crt.'
proof:
  all:
    - certificates.kubeconfig-ca[{path.kubelet-kubeconfig}] is differs
    - not certificates.kubeconfig-ca[{path.admin-kubeconfig}] is differs
supports:
  - strong: certificates.kubeconfig-ca[{path.kubelet-kubeconfig}] is differs
  - moderate: seen certificates.log.unknown-authority-node
  - moderate: seen certificates.log.unknown-authority-node within 1 minutes
contradicts:
  - moderate: seen certificates.log.unknown-authority-control-plane
  - strong: certificates.kubeconfig-ca[{path.kubelet-kubeconfig}] is same
prior: 0.1
explains: [kubelet]
decidedBy: [certificates.kubeconfigs]
repair: {file: '{path.kubelet-kubeconfig}', do: regenerate}
steps:
  - text: Verify that the API server certificate is signed by the CA on disk.
    command: 'curl --cacert {path.ca-cert} $(sed -n ''s/^ *server: //p'' {path.kubelet-kubeconfig})/version'
  - text: Back up kubelet.conf.
    command: cp -a {path.kubelet-kubeconfig} /root/kubelet.conf.bak-$(date +%Y%m%d%H%M%S)
  - text: Set the current CA in kubelet.conf.
    command: kubectl --kubeconfig {path.kubelet-kubeconfig} config set-cluster $(kubectl --kubeconfig {path.kubelet-kubeconfig} config view --minify -o 'jsonpath={.clusters[0].name}') --certificate-authority {path.ca-cert} --embed-certs=true
    risk: To roll back, restore the backup
  - text: Restart the kubelet and verify that the node becomes Ready.
    command: systemctl restart {unit.kubelet} && kubectl --kubeconfig {path.kubelet-kubeconfig} get node {node}
    risk: Running pods are not affected
sources: [https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/]
