cause: flannel-lacks-capability
component: cni
title: 'Flannel runs without the NET_ADMIN capability'
sentence: 'Flannel on {node} is not permitted to configure interfaces: it has no effective NET_ADMIN capability'
object: {apiField: securityContext.capabilities, in: DaemonSet kube-flannel-ds, expected: NET_ADMIN}
why: 'Flannel must run as root with NET_ADMIN and NET_RAW to create its tunnel and routes.'
impact: Flannel cannot start, so pod networking on the node may fail.
diagnosis: Flannel has exited and recently logged that it lacks privileges on the node.
messages: ['Error registering network: operation not permitted']
proof: seen cni.flannel.lacks-capability within 10 minutes and every container.state[*/kube-flannel*/kube-flannel] is exited
supports:
  - strong: seen cni.flannel.lacks-capability
prior: 0.3
decidedBy: [cni.agent-log]
steps:
  - text: 'Restore NET_ADMIN and NET_RAW in the securityContext of the DaemonSet.'
    command: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'
    risk: 'Flannel restarts; running pods keep their IP addresses.'
sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']

signatures:
  cni.flannel.lacks-capability:
    component: cni
    title: 'Flannel runs without the NET_ADMIN capability'
    pattern: 'Error registering network: (?:failed to (?:create|configure|delete) .*)?operation not permitted'
