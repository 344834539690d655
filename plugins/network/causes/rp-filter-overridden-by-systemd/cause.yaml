cause: rp-filter-overridden-by-systemd
component: network
title: systemd enables rp_filter on pod interfaces
sentence: systemd set rp_filter to {network.pod-rp-filter} on interface {subject} on {node}
object:
  - {if: 'network.pod-rp-filter[lxc*] at least 1', sysctl: 'net.ipv4.conf.lxc*.rp_filter', actual: '{network.pod-rp-filter}'}
  - {sysctl: 'net.ipv4.conf.*.rp_filter'}
why: >-
  systemd 245 and later apply net.ipv4.conf.*.rp_filter to every new interface. Cilium routes pod packets
  asymmetrically, so the kernel silently drops them.
impact: With Cilium, pod connections on the node time out because the kernel silently drops their packets.
diagnosis: sysctl shows rp_filter set to 1 or 2 on Cilium's lxc interfaces.
supports:
  - strong: seen network.log.pod-rp-filter
  - moderate: seen network.log.rp-filter-file and seen network.log.rp-filter-named
  - hint: seen network.log.rp-filter-named
  - strong: network.pod-rp-filter[lxc*] at least 1
contradicts:
  - strong: seen network.log.rpf-loose
prior: 0.15
explains: [cni, kube-proxy]
decidedBy: [network.managers]
steps:
  - text: Compare the rp_filter value for "all" with the values on the lxc and cilium interfaces.
    command: sysctl -a 2>/dev/null | grep -E 'rp_filter' | grep -E 'all|lxc|cilium'
  - text: Set rp_filter to 0 for lxc interfaces in /etc/sysctl.d/90-override.conf and restart systemd-sysctl.
    command: echo 'net.ipv4.conf.lxc*.rp_filter = 0' >> /etc/sysctl.d/90-override.conf && systemctl restart systemd-sysctl
    risk: The kernel no longer checks pod interfaces for IP spoofing; Cilium does this itself
sources:
  - https://docs.cilium.io/en/stable/operations/system_requirements/
  - https://github.com/cilium/cilium/issues/10645

signatures:
  network.log.pod-rp-filter:
    component: network
    health: degraded
    title: rp_filter is set on a pod interface
    in: ['*']
    pattern: net[./]ipv4[./]conf[./](?:lxc|cilium)\S*[./]rp_filter ?= ?[12]|Couldn't write '?[02]'? to 'net/ipv4/conf/(?:lxc|cilium|\*)|net\.ipv4\.conf\.(?:lxc\*|\*|lxc\S*)\.rp_filter ?= ?[012]

  network.log.rp-filter-file:
    component: network
    health: degraded
    title: systemd sets sysctls on every interface
    in: [host.units]
    pattern: (?:50-default|50-redhat|50-pid-max|10-default-yama|99-override_cilium_rp_filter|90-override)\S*\.conf|systemd-sysctl|/usr/lib/sysctl\.d|systemd[ -](?:version )?(?:24[5-9]|25\d)|^systemd 2(?:4[5-9]|5\d)

  network.log.rp-filter-named:
    component: network
    health: degraded
    title: The pasted text mentions reverse path filtering
    in: [host.units]
    pattern: \brp_filter\b|martian source
