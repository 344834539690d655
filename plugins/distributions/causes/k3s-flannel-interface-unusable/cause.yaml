# Older releases do not print the name, so the sentence has no capture.
cause: k3s-flannel-interface-unusable
component: network
title: Interface specified in flannel-iface is missing or has no IP address
sentence: flannel-iface on {node} specifies an interface that is missing or has no IP address
object: {setting: flannel-iface, in: '{path.config}'}
messages:
  - 'interface ... does not have a correct global unicast ip'
  - 'unable to get global unicast ip from interface name'
  - 'route ip+net: no such network interface'
why: >-
  k3s takes the node IP address from the interface set in flannel-iface and cannot start without it. The name is mistyped or has changed, or it is a
  VPN interface that comes up after the service.
impact: k3s does not start, so the node does not join or is NotReady.
diagnosis: k3s logs that it cannot find the flannel-iface interface or an IP address on it.
proof: seen network.log.k3s-flannel-iface and seen network.log.k3s-flannel-iface within 10 minutes
supports:
  - strong: seen network.log.k3s-flannel-iface within 10 minutes
prior: 0.4
explains: [network, kubelet]
decidedBy: [kubelet.journal]
steps:
  - text: Compare flannel-iface with the node's interfaces.
    command: grep -rsnE -- 'flannel-iface' /etc/rancher/*/config.yaml* /etc/systemd/system/k3s*; ip -br address
  - text: Bring the interface up or fix its name in flannel-iface, then restart the service.
    command: systemctl daemon-reload && systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
sources:
  - https://github.com/k3s-io/k3s/issues/8345
  - https://github.com/k3s-io/k3s/issues/8424
  - https://github.com/k3s-io/k3s/issues/367

signatures:
  network.log.k3s-flannel-iface:
    component: network
    title: Interface specified in flannel-iface is missing or has no IP address
    in: ['*']
    pattern: 'interface \S+ does not have a correct global unicast ip|unable to get global unicast ip from interface name|unable to find interface[^:\n]{0,40}: route ip\+net: no such network interface|flannel exited: [^\n]*failed to find IPv[46] address for interface'
