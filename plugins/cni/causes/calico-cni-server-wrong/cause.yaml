cause: calico-cni-server-wrong
component: cni
title: 'The Calico CNI plugin uses a wrong API server address'
sentence: 'calico-kubeconfig on {node} points to {calico.server}, which does not respond'
object: {setting: server, in: '{path.cni-config}/calico-kubeconfig', actual: '{calico.server}'}
why: 'calico-kubeconfig keeps its server address until calico-node rewrites it.'
impact: New pods on affected nodes get no network and cannot start.
diagnosis: 'The server in calico-kubeconfig is unreachable, and most nodes use a different one.'
proof:
  all:
    - calico.access is unreachable and calico.server differs from calico.server of most nodes
    - calico.access is accepted on another node and given calico.pod is calico-node
prior: 0.3
decidedBy: [calico.access]
steps:
  - text: 'Restart calico-node on this node.'
    command: 'kubectl delete pod -A -l k8s-app=calico-node --field-selector spec.nodeName={node}'
    risk: 'Route and policy updates on the node pause for a few seconds.'
sources:
  - https://docs.tigera.io/calico/latest/reference/configure-cni-plugins
