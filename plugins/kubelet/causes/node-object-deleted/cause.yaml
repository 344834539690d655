cause: node-object-deleted
component: kubelet
title: Node object was deleted from the API
sentence: Node {seen.name} no longer exists in the API, but its kubelet is still running
object:
  - {apiObject: 'Node {seen.name}', actual: missing, expected: present}
  - {apiObject: 'Node {node}', actual: missing, expected: present}
messages:
  - 'Error updating node status, will retry: error getting node ... nodes ... not found'
why: >-
  The kubelet registers its Node once at startup and then only updates it. The object has since been deleted: the node
  is not listed, receives no pods, and its existing pods are removed.
impact: The node is missing from kubectl get nodes. Its pods are deleted, and no new ones are scheduled on it.
diagnosis: The kubelet's node status update failed with "not found" at least twice in the last 5 minutes.
supports:
  - strong: seen kubelet.log.node-deleted 2 times within 5 minutes
decidedBy: [kubelet.journal]
steps:
  - text: Check whether the node is in the cluster's node list.
    command: kubectl get nodes -o wide
  - text: Restart the kubelet to register the node again, then reapply any manually added labels and taints.
    command: systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
sources: ['https://kubernetes.io/docs/concepts/architecture/nodes/#self-registration-of-nodes']

signatures:
  kubelet.log.node-deleted:
    component: kubelet
    title: The Node object was not found in the API
    in: [kubelet.journal*]
    pattern: '(?:[Uu]pdating node status|update node status)[^\n]*nodes \\*"(?P<name>[^"\\]+)\\*" not found'
