cause: flannel-interface-missing
component: cni
title: 'Flannel --iface matches no interface on the node'
sentence: 'Flannel on {node} exits because --iface or --iface-regex matches no interface with an IP address'
object: {flag: --iface, in: flanneld, actual: invalid}
why: 'All nodes share the DaemonSet arguments, but their interface names can differ.'
impact: Flannel cannot start, so pod networking on the node may fail.
diagnosis: Flannel has exited and recently logged that it cannot find its interface.
messages: ['Failed to find interface to use that matches the interfaces and/or regexes provided']
proof: seen cni.flannel.interface-missing within 10 minutes and every container.state[*/kube-flannel*/kube-flannel] is exited
supports:
  - strong: seen cni.flannel.interface-missing
prior: 0.3
decidedBy: [cni.agent-log]
steps:
  - text: 'Repeat --iface for each interface name, or use --iface-can-reach.'
    command: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'
    risk: 'Flannel restarts; running pods keep their IP addresses.'
sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']

signatures:
  cni.flannel.interface-missing:
    component: cni
    title: 'Flannel --iface matches no interface on the node'
    pattern: 'Failed to find interface to use that matches'
