cause: keepalived-stopped
component: network
title: keepalived is not running, and no node holds the virtual IP
sentence: keepalived is not running on {node}, and no node holds the virtual IP {network.vip-address}
object: {unit: keepalived, actual: not running, expected: running}
why: keepalived assigns the address of the control plane endpoint to one node. Without it, nothing answers at that address.
impact: kubectl, the kubelets and kube-proxy cannot reach the API, although the API servers are running.
diagnosis: keepalived is configured but not running, no node has its virtual IP, and the control plane endpoint is unreachable.
proof:
  all:
    - network.balancer-state[keepalived] in [inactive, failed]
    - network.vip is elsewhere
    - not network.vip is here on any node
    - {fact: network.connection, subject: server *, in: [timed-out, no-route, unreachable]}
    - not network.vip-interface is missing
    # The package may be installed where a static pod manages the address.
    - given network.balancer-enabled[keepalived] exists
    - not network.vip-pod exists
prior: 0.3
explains: [network, kubelet, kube-proxy]
decidedBy: [network.balancer, network.connect]
steps:
  - text: Find out why keepalived stopped.
    command: journalctl -u keepalived -n 30 --no-pager
  - text: Enable and start keepalived on every control plane node.
    command: systemctl enable --now keepalived
    risk: One node takes the virtual IP.
sources: [https://github.com/kubernetes/kubeadm/blob/main/docs/ha-considerations.md]
