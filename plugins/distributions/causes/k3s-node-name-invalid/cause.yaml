cause: k3s-node-name-invalid
component: kubelet
title: k3s or RKE2 node name is not a valid Kubernetes name
sentence: 'The server rejects the name {seen.name}: it may contain only lowercase letters, digits, hyphens, and dots.'
object: {setting: node-name, in: '{path.config}', actual: '{seen.name}'}
messages:
  - 'Secret "....node-password.k3s" is invalid'
  - 'Node password rejected'
why: >-
  The server stores each node password in a Secret named after the node. If the name contains an underscore, the Secret cannot be created, and the
  node gets a "password rejected" error.
impact: The node cannot join and does not appear in the node list.
diagnosis: The node logs that its password was rejected, while the server logs that the name is invalid.
proof: seen kubelet.log.k3s-node-password within 10 minutes and seen kubelet.log.k3s-name-invalid within 10 minutes on any node
supports:
  - strong: seen kubelet.log.k3s-node-password and seen kubelet.log.k3s-name-invalid within 10 minutes on any node
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Rename the node using node-name in the config, K3S_NODE_NAME, or the hostname, then restart the service.
    command: 'systemctl restart {unit.kubelet}'
sources:
  - https://kubernetes.io/docs/concepts/overview/working-with-objects/names/#dns-subdomain-names

signatures:
  kubelet.log.k3s-name-invalid:
    component: kubelet
    health: degraded
    title: k3s or RKE2 node name is not a valid Kubernetes name
    in: ['*']
    pattern: 'Secret \\*"(?P<name>[^"\\]+)\.node-password\.(?:k3s|rke2)\\*" is invalid'
