# Not conclusive: flannel logs "Link not found" when the kernel reports an existing link that is not its own.
cause: k3s-vxlan-taken
component: cni
title: Flannel VXLAN port or VNI is in use by another tunnel
sentence: 'Flannel on {node} cannot create flannel.1: another VXLAN link uses port 8472 or VNI 1'
object: {resource: '8472/udp, VNI 1'}
messages:
  - 'failed to set interface flannel.1 to UP state: address already in use'
  - 'flannel exited: Link not found'
why: >-
  The kernel allows one VXLAN interface per combination of port and VNI. Flannel conflicts with a tunnel in your
  infrastructure, or with an interface left by Cilium or a previous cluster. On k3s, the whole service exits with
  Flannel.
impact: Flannel fails, so the node has no pod network. On k3s, the whole service exits.
diagnosis: Flannel logs that it cannot set up flannel.1 because the VXLAN port or ID is already in use.
supports:
  - strong: seen cni.log.k3s-vxlan-taken and seen cni.log.k3s-vxlan-taken within 3 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Find the conflicting VXLAN interface.
    command: 'ip -d link show type vxlan'
  - text: >-
      Delete the conflicting VXLAN interface if it is unused. If the cluster should use another CNI plugin, set flannel-backend: none instead.
    command: 'ip link delete {your.link} && systemctl restart {unit.kubelet}'
    risk: The affected service starts or restarts.
sources:
  - https://docs.k3s.io/networking/basic-network-options#custom-cni
  - https://docs.kernel.org/networking/vxlan.html

signatures:
  cni.log.k3s-vxlan-taken:
    component: cni
    title: Flannel VXLAN port or VNI is in use by another tunnel
    in: ['*']
    pattern: 'flannel exited: (?:[^\n"]*: )?Link not found|failed to set interface flannel\S* to UP state: address already in use'
