cause: microk8s-joining-name-unknown
component: network
title: MicroK8s cannot resolve the joining node's hostname
sentence: On the node that handles the join request, {seen.name} does not resolve to {seen.address}
object: {file: /etc/hosts, expected: '{seen.address} {seen.name}'}
messages:
  - 'The hostname (...) of the joining node does not resolve to the IP'
why: >-
  The MicroK8s API server connects to nodes by hostname, so a node with an unresolvable name is rejected. The error appears on the joining node, but
  the /etc/hosts entry is missing on the existing nodes.
impact: The join request is rejected and the node is not added to the cluster.
diagnosis: >-
  In the last 10 minutes, MicroK8s reported that the joining node's hostname does not resolve to its IP address.
proof: seen network.log.microk8s-join-name and seen network.log.microk8s-join-name within 10 minutes
supports:
  - strong: seen network.log.microk8s-join-name and seen network.log.microk8s-join-name within 10 minutes
prior: 0.4
explains: [network, kubelet]
decidedBy: [kubelet.journal]
steps:
  - text: 'Add the joining node''s hostname to /etc/hosts on every control plane node, or to DNS.'
    command: 'echo {seen.address} {seen.name} >> /etc/hosts'
    risk: The /etc/hosts entry affects all processes on the nodes where you add it.
  - text: Create a new token on a control plane node and retry the join.
    command: 'microk8s add-node'
sources:
  - https://github.com/canonical/microk8s/issues/3225

signatures:
  network.log.microk8s-join-name:
    component: network
    title: MicroK8s cannot resolve the joining node's hostname
    in: ['*']
    pattern: 'The hostname \((?P<name>[A-Za-z0-9][A-Za-z0-9.-]*)\) of the joining node does not resolve to the IP \\?"?(?P<address>[0-9a-f.:]*[0-9a-f])'
