cause: node-label-forbidden
component: kubelet
title: kubelet --node-labels contains a restricted label
sentence: 'The kubelet on {node} tries to set a label that only an administrator can set: {seen.label}'
object: {flag: --node-labels, in: kubelet, actual: '{seen.label}'}
messages:
  - 'is not allowed to modify labels: node-role.kubernetes.io/'
  - 'unknown ''kubernetes.io'' or ''k8s.io'' labels specified with --node-labels'
why: >-
  A node cannot set restricted kubernetes.io and k8s.io labels on itself, notably node-role. If --node-labels contains such a label, the kubelet exits
  or the API server rejects the Node.
impact: The kubelet exits or its registration is rejected. The node is NotReady or missing from the cluster.
diagnosis: In the last 30 minutes, the kubelet logged that it is not allowed to set a node label.
proof: seen kubelet.log.label-refused and seen kubelet.log.label-refused within 30 minutes
supports:
  - strong: seen kubelet.log.label-refused
prior: 0.35
decidedBy: [kubelet.flags, kubelet.journal]
steps:
  - text: Find where --node-labels is set.
    command: grep -rn node-labels {path.kubelet-flags} /etc/default/kubelet /etc/sysconfig/kubelet /etc/systemd/system/kubelet.service.d /etc/rancher 2>/dev/null
  - text: Remove the restricted label from --node-labels and restart the kubelet.
    command: systemctl restart {unit.kubelet}
    risk: Running pods are not affected.
  - text: Set the label with kubectl as an administrator.
    command: kubectl label node {node} node-role.kubernetes.io/worker=
sources:
  - https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#noderestriction
  - https://github.com/kubernetes-sigs/kind/issues/3536

signatures:
  kubelet.log.label-refused:
    component: kubelet
    title: A node label was rejected
    in: ['*']
    pattern: '(?:is not allowed to (?:modify labels|set the following labels): |labels specified with --node-labels: ?\[?)(?P<label>[^\s,"\\\]]+)'
