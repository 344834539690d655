cause: kube-proxy-node-not-found
component: kube-proxy
title: kube-proxy cannot find its Node
sentence: 'kube-proxy on {node} uses a node name that no Node has: check --hostname-override'
object: {flag: --hostname-override, in: kube-proxy}
messages:
  - 'Timed out waiting for node ... to exist'
why: 'kube-proxy finds its Node and its local endpoints by name, which must be the name that the kubelet registered.'
impact: Services with a Local traffic policy have no endpoints on this node.
diagnosis: The running kube-proxy did not find its Node, and it fails its health check.
proof: seen kube-proxy.log.node-not-found and kube-proxy.node-eligible is false
prior: 0.1
explains: [kube-proxy.healthy]
decidedBy: [kube-proxy.log, kube-proxy.health]
steps:
  - text: 'Set --hostname-override=$(NODE_NAME) in the kube-proxy DaemonSet, with NODE_NAME from spec.nodeName.'
    command: kubectl -n kube-system edit daemonset kube-proxy
    risk: 'Service rules are not updated for a few seconds.'
sources: ['https://kubernetes.io/docs/reference/command-line-tools-reference/kube-proxy/']

signatures:
  kube-proxy.log.node-not-found:
    component: kube-proxy
    health: degraded
    title: kube-proxy cannot find its Node
    in: [kube-proxy.log]
    pattern: 'Timed out waiting for node \S+ to exist'
