cause: flannel-pod-missing
component: cni
title: 'The Flannel DaemonSet has no pod on the node'
sentence: 'The Flannel DaemonSet has no pod on {node}, although it runs on other nodes'
object: {apiObject: DaemonSet kube-flannel-ds}
why: 'A nodeSelector, an affinity rule or a taint can exclude a node. Nothing then restores its routes and subnet.env after a reboot.'
impact: Pods on the node may fail to start or to reach other nodes.
diagnosis: The node has no Flannel pod, and subnet.env, a route, or the tunnel is missing.
proof:
  all:
    - cni.network is flannel
    - cni.agent-network does not exist or container.state[*/kube-flannel*] does not exist
    - given cni.agent-network is flannel on another node
    - check cni.flannel-subnet is failed or connectivity.drop[no-route] exists or connectivity.drop[tunnel-missing] exists
excludedBy: kubelet.unit-active is not active or check runtime.running is failed or cni.flannel-pod-waiting exists on any node
prior: 0.3
decidedBy: [cni.state]
steps:
  - text: 'Make the nodeSelector, affinity and tolerations of the DaemonSet include the node.'
    command: 'kubectl -n kube-flannel edit daemonset kube-flannel-ds'
    risk: 'Flannel restarts; running pods keep their IP addresses.'
sources: ['https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md']

facts:
  cni.flannel-pod-waiting: {type: text, from: [workloads.objects], pattern: '^\S+ Pod (?P<value>kube-\w+/kube-flannel\S*)'}
