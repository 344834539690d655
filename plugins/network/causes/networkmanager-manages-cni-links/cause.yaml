cause: networkmanager-manages-cni-links
component: network
title: NetworkManager manages CNI interfaces
sentence: NetworkManager on {node} manages {subject}, which belongs to the network plugin
object: {setting: keyfile.unmanaged-devices, in: /etc/NetworkManager/conf.d}
why: >-
  NetworkManager changes addresses and routes on the interfaces it manages; nm-cloud-setup adds rules that bypass pod
  routes. Pod traffic fails intermittently or after every restart.
impact: Pod traffic on the node fails intermittently or after every restart.
diagnosis: >-
  nmcli shows a CNI interface as connected, connecting or disconnected instead of unmanaged, or logs show nm-cloud-setup
  activity.
supports:
  - strong: seen network.log.nm-link
  - strong: seen network.log.nm-cloud-setup
  - moderate: seen network.log.nm-named
  - moderate: seen network.log.nm-named and seen network.log.foreign-route-lost
  - strong: network.nm-state in [connected, disconnected, "connecting (getting IP configuration)"]
contradicts:
  - strong: network.rule[30350] contains "lookup main suppress_prefixlength 0"
prior: 0.15
explains: [cni, kube-proxy]
decidedBy: [network.managers]
# Without the plus sign, the devices that other files exclude would become managed.
repair:
  if: network.nm-state[*] exists
  file: /etc/NetworkManager/conf.d/gordian-kubernetes.conf
  to: |
    [keyfile]
    unmanaged-devices+=interface-name:cali*;interface-name:tunl*;interface-name:vxlan.calico;interface-name:flannel*;interface-name:cni*;interface-name:cilium*;interface-name:lxc*;interface-name:kube-ipvs*
steps:
  - text: Check the state of the CNI interfaces in NetworkManager.
    command: nmcli device
  - text: Add the CNI interfaces to unmanaged-devices in NetworkManager.
    command: printf '[keyfile]\nunmanaged-devices=interface-name:cali*;interface-name:tunl*;interface-name:vxlan.calico;interface-name:flannel*;interface-name:cni*;interface-name:cilium*;interface-name:lxc*\n' >> /etc/NetworkManager/conf.d/kubernetes.conf && systemctl reload NetworkManager
    risk: Takes effect when the component reloads its configuration.
  - text: On cloud nodes, also disable nm-cloud-setup.
    command: systemctl disable --now nm-cloud-setup.service nm-cloud-setup.timer
    risk: Reboot the node to clear the nm-cloud-setup rules
sources:
  - https://docs.tigera.io/calico/latest/operations/troubleshoot/troubleshooting#configure-networkmanager
  - https://docs.rke2.io/known_issues

signatures:
  network.log.nm-cloud-setup:
    component: network
    title: nm-cloud-setup modifies routes
    in: ['*']
    pattern: nm-cloud-setup(?:\[\d+\]|\.(?:service|timer)\s+(?:enabled|loaded active|- ))|unmanaged-devices ?= ?[^\n]*interface-name:(?:cali|flannel|cni|veth|tunl|cilium|vxlan)|lookup 30[24]00|\bfrom \S+ lookup 30\d00

  network.log.nm-link:
    component: network
    title: A pod network interface is managed by NetworkManager
    in: ['*']
    pattern:
      - '^(?:cali\w+|flannel[.\w]*|vxlan\.calico|cilium_\w+|lxc\w+|cni0|tunl0|kube-ipvs0|weave): (?:connected|connecting|disconnected)\b'
      - '^(?:cali\w+|flannel[.\w]*|vxlan\.calico|cilium_\w+|lxc\w+|cni0|tunl0|kube-ipvs0|weave) +\S+ +(?:connected|connecting|disconnected)\b'
      - 'NetworkManager\[\d+\]: <\w+>[^\n]*\(?(?:cali\w+|flannel[.\w]*|vxlan\.calico|cilium_\w+|lxc\w+|cni0|tunl0|kube-ipvs0|weave)\)?[^\n]{0,40}(?:state change|[Aa]ctivation|starting connection|carrier now|disconnected|auto-activat)'
      - 'NetworkManager[^\n]*(?:\((?:cali\w+|flannel[.\w]*|vxlan\.calico|cilium_\w+|lxc\w+|cni0|tunl0|kube-ipvs0|weave)\))[^\n]*(?:unavailable|disconnected|prepare|config|ip-config|failed)'

  network.log.nm-named:
    component: network
    health: degraded
    title: The pasted text mentions NetworkManager
    in: [host.units]
    pattern: NetworkManager|\bnmcli\b
