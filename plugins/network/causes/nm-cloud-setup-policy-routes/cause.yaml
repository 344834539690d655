cause: nm-cloud-setup-policy-routes
component: network
title: nm-cloud-setup policy routing misroutes replies to pods
sentence: 'nm-cloud-setup added a policy routing rule on {node} that misroutes replies to pods'
object:
  - {if: 'network.rule matches "lookup 30[0-9]{3}\b"', route: '{network.rule}'}
  - {unit: nm-cloud-setup}
why: >-
  nm-cloud-setup, enabled by default in RHEL cloud images, adds a routing table for the node IP. Replies from the node
  to its pods use that table and are lost, which looks like an SELinux or firewalld issue. Some k3s and RKE2 releases do
  not start while nm-cloud-setup is enabled.
impact: Connections from pods to their node time out. Some k3s and RKE2 releases fail to start.
diagnosis: ip rule shows a lookup in a routing table numbered 30000 to 30999, as created by nm-cloud-setup.
proof: network.rule matches "lookup 30[0-9]{3}\b"
# Later NetworkManager releases add this rule, which lets the routes to pods take precedence.
excludedBy: network.rule[30350] contains "lookup main suppress_prefixlength 0"
supports:
  - strong: seen network.log.nm-cloud
  - strong: network.rule matches "lookup 30[0-9]{3}\b"
  - strong: seen network.log.nm-cloud-asked and seen network.log.start-check-failed
contradicts:
  - strong: seen host.log.no-cloud-helper
prior: 0.35
explains: [network, kubelet]
decidedBy: [network.paths, network.managers]
steps:
  - text: Review the "ip rule" output and check whether nm-cloud-setup is enabled.
    command: ip rule; systemctl is-enabled nm-cloud-setup.service nm-cloud-setup.timer
  - text: Disable nm-cloud-setup and reboot.
    command: systemctl disable --now nm-cloud-setup.service nm-cloud-setup.timer && reboot
    risk: Secondary cloud IP addresses are no longer configured automatically; the node reboots.
sources:
  - https://github.com/rancher/rke2/issues/1053
  - https://github.com/projectcalico/calico/issues/4662
  - https://docs.rke2.io/known_issues#networkmanager

signatures:
  network.log.start-check-failed:
    component: network
    title: A k3s or RKE2 pre-start check failed
    in: ['*']
    pattern: '(?:k3s|rke2)[\w-]*\.service: Control process exited'

  network.log.nm-cloud-asked:
    component: network
    health: healthy
    title: A systemd unit checks whether nm-cloud-setup is enabled
    in: ['*']
    pattern: '\+ /usr/bin/systemctl is-enabled --quiet nm-cloud-setup'

  network.log.nm-cloud:
    component: network
    title: nm-cloud-setup is active
    in: ['*']
    pattern: '^\s*(?:rule )?\d+:\s+from \S+ lookup 30\d{3}\b|nm-cloud-setup\.(?:service|timer)\s+(?:enabled|loaded active)|ExecStartPre=[^\n]*nm-cloud-setup\.service[^\n]*status=1/FAILURE|nm-cloud-setup\.(?:service|timer); enabled|nm-cloud-setup\[\d+\]: '
