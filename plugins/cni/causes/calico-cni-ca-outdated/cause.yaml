cause: calico-cni-ca-outdated
component: cni
title: 'The Calico CNI plugin does not trust the API server certificate'
sentence: 'The CA in calico-kubeconfig on {node} did not sign the certificate of {calico.server}'
object: {certificate: '{path.cni-config}/calico-kubeconfig', actual: invalid, expected: valid}
why: 'calico-kubeconfig keeps the old CA after kubeadm reset or a CA rotation, until calico-node rewrites it.'
impact: New pods on affected nodes get no network and cannot start.
diagnosis: The CA in calico-kubeconfig does not validate the API server.
proof: calico.access is untrusted and given calico.server exists and given calico.pod is calico-node
prior: 0.3
decidedBy: [calico.access]
steps:
  - text: 'Restart calico-node on this node.'
    command: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}'
    risk: 'Route and policy updates on the node pause for a few seconds.'
sources:
  - https://docs.tigera.io/calico/latest/reference/configure-cni-plugins
