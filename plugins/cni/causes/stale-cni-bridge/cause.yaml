cause: stale-cni-bridge
component: cni
title: Stale cni0 bridge has an IP address from a different CIDR
sentence: cni0 on {node} does not have {cni.flannel-address}, the address for the node's assigned subnet
object:
  - if: cni.bridge-address matches ^other and not cni.flannel-address exists
    link: '{subject}'
    sentence: The bridge {subject} on {node} has an address outside the subnet of its CNI configuration
  - {link: cni0, expected: '{cni.flannel-address}'}
messages:
  - 'failed to set bridge addr: "cni0" already has an IP address different from'
why: >-
  The old bridge keeps its IP address after kubeadm reset or a pod CIDR change. The bridge plugin refuses to add a
  second address, so pods cannot start.
impact: Sandbox creation fails, and new pods on the node are stuck in ContainerCreating.
diagnosis: >-
  The bridge IP address does not match its CNI config. With Flannel, cni0 lacks the node subnet address, and the log
  shows a bridge address error.
proof:
  any:
    - cni.bridge-address matches ^other
    - all:
        - all:
            - cni.network is flannel
            - network.address[cni0] matches ^\d+\.\d+
            - every network.address[cni0] differs from cni.flannel-address
        - seen cni.log.bridge-address within 20 minutes
supports:
  - strong: seen cni.log.bridge-address
  - strong:
      all:
        - cni.network is flannel
        - network.address[cni0] matches ^\d+\.\d+
        - every network.address[cni0] differs from cni.flannel-address
# Running pods use the configured subnet, so the bridge was changed after they started.
excludedBy: connectivity.drop[gateway-address] exists
prior: 0.3
decidedBy: [network.addresses, cni.state]
steps:
  - text: Compare the cni0 address with the node subnet.
    command: ip addr show cni0; cat /run/flannel/subnet.env; kubectl get node {node} -o yaml | grep -A2 podCIDR
  - text: Drain the node and delete cni0; it is recreated when the next pod starts.
    command: kubectl drain {node} --ignore-daemonsets --delete-emptydir-data; ip link set cni0 down; ip link delete cni0
    risk: Pods still attached to the bridge lose connectivity
  - text: Uncordon the node.
    command: kubectl uncordon {node}
sources:
  - https://github.com/containernetworking/plugins/blob/main/plugins/main/bridge/bridge.go
  - https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md

signatures:
  cni.log.bridge-address:
    component: runtime
    title: Bridge has an IP address from a different CIDR
    pattern: 'already has an IP address different from (?P<addr>[\d.:a-f]+/\d+)|(?:cni0|cbr0)\S* already has an IP address'
