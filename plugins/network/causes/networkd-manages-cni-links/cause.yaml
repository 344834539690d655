cause: networkd-manages-cni-links
component: network
title: systemd-networkd manages CNI interfaces
sentence: systemd-networkd on {node} manages {subject}, which belongs to the network plugin
object:
  - {if: 'network.networkd-setup in [configured, configuring, failed, pending]', link: '{subject}', actual: '{network.networkd-setup}'}
  - {unit: systemd-networkd}
why: >-
  A .network file with an overly broad [Match] also matches pod interfaces: networkd removes routes and rules it did not
  create, or runs DHCP on the interfaces. Pods lose connectivity for a minute, or whenever networkd restarts.
impact: Pods on the node lose connectivity intermittently or whenever systemd-networkd restarts.
diagnosis: networkctl shows a CNI interface as configured, configuring, failed or pending instead of unmanaged.
supports:
  - strong: seen network.log.networkd-link
  - moderate: {all: [seen network.log.networkd-named, seen network.log.foreign-route-lost or seen network.log.network-file]}
  - moderate: seen network.log.networkd-named
  - strong: network.networkd-setup in [configured, configuring, failed, pending]
prior: 0.15
explains: [cni, kube-proxy]
decidedBy: [network.managers]
steps:
  - text: Find the .network file that matches the pod interfaces.
    command: networkctl; networkctl status 'cali*' 'lxc*' 'flannel.1' 2>/dev/null | grep -E 'Network File|State'
  - text: >-
      Narrow the [Match] section of the .network file (by interface name or driver), and set ManageForeignRoutes=no and
      ManageForeignRoutingPolicyRules=no for networkd.
    command: mkdir -p /etc/systemd/networkd.conf.d && printf '[Network]\nManageForeignRoutes=no\nManageForeignRoutingPolicyRules=no\n' >> /etc/systemd/networkd.conf.d/kubernetes.conf && systemctl restart systemd-networkd
    risk: Restarting networkd may briefly interrupt node networking
sources:
  - https://github.com/projectcalico/calico/issues/2471
  - https://www.freedesktop.org/software/systemd/man/latest/networkd.conf.html

signatures:
  network.log.network-file:
    component: network
    health: degraded
    title: A systemd-networkd .network file applies to an interface
    in: [host.units]
    pattern: 'Network File: +/\S+\.network|^\s*State: +\w+ \((?:configuring|configured|pending|failed)\)'

  network.log.networkd-link:
    component: network
    title: A pod network interface is managed by systemd-networkd
    in: ['*']
    pattern:
      - '^\W*\d+:? +(?:cali\w+|flannel[.\w]*|vxlan\.calico|cilium_\w+|lxc\w+|cni0|tunl0|wireguard\.cali|kube-ipvs0|weave|veth\w+)(?:@\S+)? +\S+ +\S+ +(?:configuring|configured|pending|failed|linger)\b'
      - 'systemd-networkd\[\d+\]: (?:\[?(?:cali\w+|flannel[.\w]*|vxlan\.calico|cilium_\w+|lxc\w+|cni0|tunl0|kube-ipvs0|weave)\]?|veth\w+): (?:DHCP|Configur|Could not|Failed|Removing|Dropping|Reconfiguring|found matching network|State changed|Link state is up-to-date|Configuring with)'
      - 'networkctl status (?:cali|lxc|flannel|vxlan|cilium|cni0)'

  network.log.networkd-named:
    component: network
    health: degraded
    title: The pasted text mentions systemd-networkd or udev
    in: [host.units]
    pattern: '(?i)systemd-networkd(?:[^\[\w]|$)|\bnetworkctl\b|Network File: +/|ManageForeignRout\w+|/etc/systemd/network/|/run/systemd/network/|MACAddressPolicy|99-default\.link'
