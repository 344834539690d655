cause: virtual-ip-interface-missing
component: network
title: The interface for the virtual IP does not exist
sentence: The virtual IP {network.vip-address} is configured on {subject}, but that interface does not exist on {node}
object:
  - if: network.vip-interface is missing and not network.vip-pod matches ^kube-vip
    setting: interface
    in: /etc/keepalived/keepalived.conf
    actual: '{subject}'
    expected: '{network.vip-subnet-interface}'
  - {if: network.vip-interface is missing, setting: vip_interface, in: kube-vip, actual: '{subject}', expected: '{network.vip-subnet-interface}'}
why: keepalived and kube-vip add the address to the interface that their configuration names. An upgrade or a new NIC can rename it.
impact: kubectl, the kubelets and kube-proxy cannot reach the API, although the API servers are running.
diagnosis: The configured interface does not exist, no node has the virtual IP, and the control plane endpoint is unreachable.
proof:
  all:
    - network.vip-interface is missing
    - network.vip is elsewhere
    - not network.vip is here on any node
    - {fact: network.connection, subject: server *, in: [timed-out, no-route, unreachable]}
prior: 0.3
explains: [network, kubelet, kube-proxy]
decidedBy: [network.balancer, network.connect]
steps:
  - text: Find the interface in the subnet of the virtual IP.
    command: ip route get {network.vip-address}
  - text: Set that interface in keepalived.conf and restart keepalived, or set vip_interface in the kube-vip manifest.
    risk: One node takes the virtual IP.
sources: [https://github.com/kubernetes/kubeadm/blob/main/docs/ha-considerations.md]
