cause: calico-stale-node-ip-conflict
component: cni
title: IP address conflict with a stale Calico node
sentence: 'calico-node on {node} fails to start: its IP address is registered to a node with a different name'
object:
  - {apiObject: 'Node {seen.other}', actual: '{seen.addr}'}
  - {apiObject: Node}
messages:
  - 'Calico node ... is already using the IPv4 address'
why: >-
  Calico tracks nodes by name. After a rename or reinstall, the IP address is still registered to the old name, and
  calico-node exits to avoid a conflict.
impact: calico-node is in CrashLoopBackOff, and pod networking on the node does not work.
diagnosis: The calico-node log reports that another Calico node is already using the IP address.
excludedBy: cni.program-count exists and not seen cni.calico.address-in-use within 20 minutes
supports:
  - strong: seen cni.calico.address-in-use
contradicts:
  - strong: seen cni.calico.nat-address-in-use
  - moderate: seen cni.calico.autodetected-wrong
prior: 0.3
explains: [calico-node, cni]
decidedBy: [cni.agent-log]
steps:
  - text: Look for another Calico node with the same IP address.
    command: calicoctl get nodes -o wide; kubectl get nodes -o wide
  - text: Confirm that the stale Calico node is not in use, then back it up and delete it.
    command: calicoctl get node {your.old_name} -o yaml > /root/calico-node.yaml && calicoctl delete node {your.old_name}
    risk: Deleting an active node disconnects its pods
sources:
  - https://docs.tigera.io/calico/latest/operations/decommissioning-a-node
  - https://github.com/projectcalico/calico/blob/master/node/pkg/lifecycle/startup/startup.go
