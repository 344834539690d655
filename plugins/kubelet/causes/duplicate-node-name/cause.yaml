cause: duplicate-node-name
component: kubelet
title: Duplicate node name
sentence: '{node} and {other.node} have the same hostname, {host.host-name}'
object: {setting: hostname, actual: '{host.host-name}'}
messages:
  - 'a Node with name ... and status "Ready" already exists in the cluster'
  - 'duplicate node name found'
  - 'Failed to join etcd cluster due to duplicate node names'
why: >-
  A cloned or reinstalled host has the name of another node. The cluster treats both as one node: the join is rejected,
  or they overwrite each other's status. etcd then logs learner errors, and k3s logs password errors.
impact: The second node cannot join, or both nodes keep overwriting the status of one Node object.
diagnosis: Two different machines have the same hostname and register under the same Node name.
proof:
  all:
    - host.host-name same as host.host-name of another node
    # Otherwise one machine is listed twice.
    - host.identity exists and not every host.identity same as host.identity of another node
    # --hostname-override or a cloud provider can give the Nodes different names.
    - any:
        - kubelet.client-name same as kubelet.client-name of another node
        - seen kubelet.log.name-taken
        - all:
            - kubelet.client-name does not exist and kubelet.hostname-override does not exist
            - host.host-name same as kubelet.client-name of another node
supports:
  - {if: seen kubelet.log.name-taken, weight: 4}
  - moderate: host.host-name same as host.host-name of another node
prior: 0.3
decidedBy: [host.system, host.identity]
steps:
  - text: Compare each hostname and machine-id with the cluster's node list.
    command: hostname; cat /etc/machine-id; kubectl get nodes -o wide
  - text: Give this node a unique hostname.
    command: hostnamectl set-hostname {your.new_name}
    risk: 'The certificates were issued for the old name: rejoin the node.'
  - text: If the old host is permanently gone, delete its Node object, then join the new host.
    command: kubectl delete node {your.old_name}; kubectl -n kube-system delete secret {your.old_name}.node-password.k3s
    risk: Pods from that node are recreated on other nodes.
sources:
  - https://kubernetes.io/docs/concepts/architecture/nodes/#node-name-uniqueness
  - https://docs.k3s.io/architecture#how-agent-node-registration-works

signatures:
  kubelet.log.name-taken:
    component: kubelet
    title: A node with this name already exists
    in: ['*']
    pattern: 'a Node with name \\*"(?P<name>[^"\\]+)\\*" and status \\*"\w+\\*" already exists|duplicate node name found|node (?:name )?\\*"?\S+\\*"? (?:is )?already (?:registered|exists) (?:in the cluster|with)|join etcd cluster due to duplicate node names'
