cause: flannel-rbac-denied
component: cni
title: 'RBAC denies Flannel access to pods or nodes'
sentence: 'Flannel on {node} exits: RBAC does not allow {seen.user} to {seen.verb} {seen.resource}'
object: {apiObject: 'ClusterRoleBinding flannel, ClusterRole flannel'}
why: 'Flannel reads its own pod and all nodes. Its manifest moved from kube-system to kube-flannel, so the binding may name the other namespace.'
impact: Flannel cannot start, so pod networking on the node may fail.
diagnosis: Flannel has exited and recently logged that API access was denied.
messages: ['Failed to create SubnetManager: ... User "system:serviceaccount:kube-flannel:flannel" cannot get resource "pods"']
proof: seen cni.flannel.rbac-denied within 10 minutes and every container.state[*/kube-flannel*/kube-flannel] is exited
supports:
  - strong: seen cni.flannel.rbac-denied
prior: 0.3
decidedBy: [cni.agent-log]
steps:
  - text: 'Restore the ClusterRole and ClusterRoleBinding from the manifest of the installed Flannel version.'
    command: 'kubectl apply -f kube-flannel.yml'
    risk: 'Flannel restarts; running pods keep their IP addresses.'
sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']

signatures:
  cni.flannel.rbac-denied:
    component: cni
    title: 'RBAC denies Flannel access to pods or nodes'
    pattern: '(?:Failed to create SubnetManager|Error registering network).*User \W*(?P<user>system:serviceaccount:[\w:-]+)\W* cannot (?P<verb>\w+) (?:resource \W*)?(?P<resource>[\w/]+)'
