cause: k3s-node-password-rejected
component: kubelet
title: 'Node password rejected: the name is registered with a different password'
sentence: The node password in {seen.file} on {node} does not match the one the cluster stores for this name
object:
  - {file: '{seen.file}'}
  - {file: /etc/rancher/node/password}
messages:
  - 'Node password rejected, duplicate hostname or contents of ''/etc/rancher/node/password'' may not match server node-passwd entry'
  - 'unable to verify password for node ...: hash does not match'
why: >-
  A node generates a password on first start, and the server stores its hash under the node name. A node that was reinstalled, lost its password file,
  or has a duplicate name is rejected.
impact: The node cannot register under its name, and its kubelet does not start.
diagnosis: A recent log entry reports that the node password was rejected.
excludedBy:
  any:
    - all:
        - host.host-name same as host.host-name of another node
        - host.identity[/etc/machine-id] differs from host.identity of another node
    - seen kubelet.log.k3s-name-invalid within 10 minutes on any node
proof: seen kubelet.log.k3s-node-password and seen kubelet.log.k3s-node-password within 10 minutes
supports:
  - strong: seen kubelet.log.k3s-node-password within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: >-
      On a server, check whether another node with this name is Ready. If so, set a unique node-name on this node.
    command: kubectl get nodes -o wide
  - text: If no other node has this name, log in to a server and delete the old node-password Secret.
    command: kubectl -n kube-system delete secret --ignore-not-found {node}.node-password.k3s {node}.node-password.rke2
    risk: The first node to join with this name and a valid token takes over the name.
  - text: Restart {unit.kubelet} on this node.
    command: systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
sources:
  - https://docs.k3s.io/architecture#how-agent-node-registration-works
  - https://github.com/k3s-io/k3s/issues/802

signatures:
  kubelet.log.k3s-node-password:
    component: kubelet
    title: 'Node password rejected: the name is registered with a different password'
    in: ['*']
    pattern: 'Node password rejected(?:, duplicate hostname or contents of \W{1,2}(?P<file>/[\w./-]+))?'
