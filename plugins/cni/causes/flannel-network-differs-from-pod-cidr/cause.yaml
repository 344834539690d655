cause: flannel-network-differs-from-pod-cidr
component: cni
title: Flannel network and cluster pod CIDR mismatch
sentence: The Flannel network on {node} does not contain the cluster pod CIDR
object: {setting: Network, in: net-conf.json, actual: '{cni.flannel-network}'}
messages:
  - 'subnet ... specified in the flannel net config doesn''t contain ... PodCIDR'
  - 'Error registering network: failed to acquire lease'
  - 'open /run/flannel/subnet.env: no such file or directory'
why: >-
  The Flannel manifest uses 10.244.0.0/16, but the cluster was created with a different CIDR. Flannel either exits, or
  masquerades and routes the wrong addresses, so pods cannot reach anything outside their node. This can look like a
  CoreDNS or kube-proxy issue.
impact: Flannel goes into CrashLoopBackOff, or pods cannot reach anything outside their node.
diagnosis: >-
  Flannel logs that its network does not contain the node's pod CIDR, or the "Network" field in its config differs from
  --cluster-cidr.
proof:
  any:
    - seen cni.log.flannel-range within 30 minutes
    - seen cni.log.flannel-range within 10 minutes and every container.state[*/kube-flannel*/kube-flannel] is exited
    - all:
        - cni.flannel-network exists
        - cni.flannel-network differs from controller-manager.flag-cluster-cidr
        - not controller-manager.flag-cluster-cidr contains ","

supports:
  - strong: seen cni.log.flannel-range
  - strong: seen cni.text.flannel-default and seen cni.text.other-pod-range
prior: 0.35
decidedBy: [cni.state, controller-manager.manifest]
repair:
  if: controller-manager.flag-cluster-cidr matches "^[0-9./]+$" on any node
  setting: Network
  in: 'ConfigMap kube-flannel/kube-flannel-cfg:net-conf.json'
  to: '{controller-manager.flag-cluster-cidr}'
steps:
  - text: Compare the network add-on's CIDR with the cluster pod CIDR.
    command: kubectl -n kube-flannel get cm kube-flannel-cfg -o jsonpath='{.data.net-conf\.json}'; kubectl get nodes -o jsonpath='{.items[*].spec.podCIDR}'
  - text: Set the "Network" field in kube-flannel-cfg to the cluster pod CIDR and restart Flannel.
    command: kubectl -n kube-flannel edit cm kube-flannel-cfg && kubectl -n kube-flannel rollout restart ds/kube-flannel-ds
    risk: Pods lose connectivity for a few seconds.
sources:
  - https://github.com/flannel-io/flannel/blob/master/pkg/subnet/kube/kube.go
  - https://github.com/flannel-io/flannel/blob/master/Documentation/kubernetes.md

signatures:
  cni.log.flannel-range:
    component: cni
    title: Node pod CIDR is outside the Flannel network
    in: ['*']
    pattern: 'specified in the flannel net config doesn''t contain'

  cni.text.flannel-default:
    component: cni
    health: healthy
    title: Flannel uses its default CIDR
    in: [cni.state]
    pattern: '"Network": *"10\.244\.0\.0/16"|FLANNEL_NETWORK=10\.244\.0\.0/16'

  cni.text.other-pod-range:
    component: cni
    health: degraded
    title: Cluster pod CIDR differs from the Flannel default
    in: [host.units]
    pattern: '(?:podSubnet|cluster-cidr|pod-network-cidr|podCIDR)\S?[=: ]+"?(?:10\.(?:[013-9]?\d|1\d\d|2[0-35-9]\d|24[0-35-9]|25[0-5])\.|172\.|192\.168\.)'
