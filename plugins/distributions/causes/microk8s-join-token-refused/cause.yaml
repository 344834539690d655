cause: microk8s-join-token-refused
component: kubelet
title: MicroK8s join token is invalid
sentence: The join token of {node} was already used, has expired, or was issued by another node
object: {resource: join token, actual: invalid, expected: valid}
messages:
  - 'Connection failed. Invalid token (500)'
why: A token from microk8s add-node is valid for one join, and only on the node that issued it.
impact: microk8s join fails and the node is not added to the cluster.
diagnosis: MicroK8s reported an invalid join token in the last 10 minutes.
proof: seen kubelet.log.microk8s-join-token and seen kubelet.log.microk8s-join-token within 10 minutes
supports:
  - strong: seen kubelet.log.microk8s-join-token and seen kubelet.log.microk8s-join-token within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Create a new token on a cluster node, then run the printed command on the joining node.
    command: 'microk8s add-node --token-ttl 3600'
sources:
  - https://microk8s.io/docs/command-reference#heading--microk8s-add-node

signatures:
  kubelet.log.microk8s-join-token:
    component: kubelet
    title: MicroK8s join token is invalid
    in: ['*']
    pattern: '(?:Connection failed|Failed to join cluster)\.[^\n]*Invalid token'
