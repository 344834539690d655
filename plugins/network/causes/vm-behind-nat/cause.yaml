cause: vm-behind-nat
component: network
title: Node behind NAT is registered with an unreachable IP address
sentence: Node behind NAT is registered with an unreachable IP address
object: {resource: NAT}
messages:
  - 'dial tcp ...:10250: i/o timeout'
why: >-
  The node is behind NAT, with a private IP address and a different external one. It registers with the private address,
  so it joins, but its kubelet, etcd and pods are unreachable. This is often mistaken for a DNS issue.
impact: >-
  The node joins, but its kubelet, etcd member and pods are unreachable from other nodes. kubectl logs and exec fail.
diagnosis: >-
  One node is registered with a public IP address, and connections to the private address of another fail. Alternatively, etcd or the API server
  cannot bind a public address because it is not on any interface.
supports:
  - {if: seen network.text.public-address and seen network.log.kubelet-unreachable, weight: 3}
  - moderate: seen network.log.public-not-here
  - if: seen network.log.public-not-here and (seen network.text.public-address or seen network.text.advertised-at-init)
    weight: 4
contradicts:
  - moderate: seen network.log.nat-address-table
prior: 0.25
explains: [network, kubelet]
decidedBy: [network.addresses, network.connect]
steps:
  - text: Compare the registered node IP with the interface addresses and the public IP.
    command: kubectl get nodes -o wide; ip -4 -br addr; curl -s https://ifconfig.me
  - text: 'Put the nodes on one network (VPN, WireGuard, bridged NICs), and set each kubelet''s --node-ip to the node''s address on that network.'
    command: grep -rn node-ip {path.kubelet-flags} /etc/rancher 2>/dev/null
    risk: Node traffic may be interrupted.
  - text: 'On k3s, set --node-external-ip to the node''s external IP address.'
    command: k3s server --node-external-ip=PUBLIC --flannel-backend=wireguard-native --flannel-external-ip
    risk: Pods lose connectivity for a few seconds.
sources:
  - https://docs.k3s.io/networking/distributed-multicloud
  - https://kubernetes.io/docs/concepts/architecture/nodes/#addresses

signatures:
  network.text.advertised-at-init:
    component: network
    health: healthy
    title: An advertise address was passed to kubeadm init
    in: ['*']
    pattern: 'kubeadm init\b[^\n]*--apiserver-advertise-address'

  network.text.public-address:
    component: network
    health: healthy
    title: A node is registered with a public IP address
    in: ['*']
    pattern: '^\S+ +(?:Not)?Ready\S* +\S+ +\S+ +v1\.\S+ +(?:[2-9]|1[1-9]|[2-9]\d|10[1-9]|12[0-689]|1[13-68]\d|17[013-9]|19[013-9]|2[0-2]\d)\.\d+\.\d+\.\d+ '

  network.log.kubelet-unreachable:
    component: network
    title: A kubelet is unreachable at its private IP address
    in: ['*']
    pattern: 'dial tcp (?:10\.|172\.|192\.168\.)[\d.]+:10250: (?:i/o timeout|connect: (?:no route|connection timed out))'

  network.log.public-not-here:
    component: network
    title: A process tries to bind an external IP address that is not on the node
    in: ['*']
    pattern: 'listen tcp (?:[2-9]|1[1-9]|[2-9]\d|10[1-9]|12[0-689]|1[13-68]\d|17[013-9]|19[013-9]|2[0-2]\d)\.[\d.]+:(?:2379|2380|6443): bind: cannot assign requested address'
