cause: flannel-subnet-file-lost
component: cni
title: 'Flannel wrote subnet.env, but the node no longer has it'
sentence: '/run/flannel/subnet.env is missing on {node}, although Flannel has started: it was deleted or written elsewhere'
object: {file: /run/flannel/subnet.env, actual: missing, expected: present}
why: 'Flannel writes the file once, at startup. The CNI plugin reads it for every new pod.'
impact: New pods on affected nodes get no network and cannot start.
diagnosis: The subnet.env check fails although Flannel has started.
proof: check cni.flannel-subnet is failed and cni.flannel-subnet-file exists
excludedBy: check cni.agent is failed
prior: 0.3
decidedBy: [cni.state]
steps:
  - text: 'Make sure that the DaemonSet mounts /run/flannel from the node, then delete the Flannel pod.'
    command: 'kubectl -n kube-flannel delete pod --field-selector spec.nodeName={node}'
    risk: 'Flannel restarts; running pods keep their IP addresses.'
sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']

facts:
  cni.flannel-subnet-file: {type: text, from: [cni.agent-log], section: current, pattern: 'Wrote subnet file to (?P<value>\S+)'}
