cause: kube-proxy-pod-missing
component: connectivity
title: 'The kube-proxy DaemonSet has no pod on the node'
sentence: 'The kube-proxy DaemonSet has no pod on {node}, so Service rules there are missing or stale'
object: {apiObject: DaemonSet kube-system/kube-proxy, component: kube-proxy}
why: 'A nodeSelector, an affinity rule or a taint can exclude a node. Its old rules work until endpoints change or it reboots.'
impact: Connections to the affected Services fail.
diagnosis: Service tests fail on a node without a kube-proxy pod, while another node has one.
proof:
  all:
    - kube-proxy.healthz-curl is 7
    - kube-proxy.pod is absent or container.state[kube-system/kube-proxy-*] does not exist
    - given kube-proxy.pod is present on another node
    - connectivity.failed[*-service] exists and connectivity.failed[dns-pod] does not exist
excludedBy: cni.agent-network is cilium or check runtime.running is failed or kube-proxy.pod-waiting exists on any node
prior: 0.4
explains: [kube-proxy, connectivity.api, connectivity.dns, connectivity.services]
decidedBy: [kube-proxy.health]
steps:
  - text: 'Make the nodeSelector, affinity and tolerations of the DaemonSet include the node.'
    command: 'kubectl -n kube-system edit daemonset kube-proxy'
    risk: 'Service rules are not updated for a few seconds.'
sources: ['https://kubernetes.io/docs/reference/networking/virtual-ips/']

facts:
  kube-proxy.pod-waiting:
    type: text
    from: [workloads.objects]
    pattern: '^\S+ (?P<value>Pod kube-system/kube-proxy\S*|DaemonSet kube-system/kube-proxy nodes=[1-9].* lacks-pods)'
