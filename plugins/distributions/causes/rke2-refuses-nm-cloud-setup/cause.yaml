# For live nodes with no nm-cloud-setup rule yet. Otherwise it is nm-cloud-setup-policy-routes.
cause: rke2-refuses-nm-cloud-setup
component: kubelet
title: nm-cloud-setup prevents RKE2 or k3s from starting
sentence: '{unit.kubelet} on {node} does not start: nm-cloud-setup is enabled'
object: {unit: nm-cloud-setup, actual: enabled}
messages:
  - 'systemctl is-enabled --quiet nm-cloud-setup.service (code=exited, status=1/FAILURE)'
  - 'Job for rke2-server.service failed because the control process exited with error code'
why: >-
  NetworkManager's nm-cloud-setup misroutes return traffic to pods. The RKE2 or k3s unit checks before every start whether nm-cloud-setup is enabled
  and, if so, fails without an error message.
impact: The service does not start. The node is NotReady or never registers.
diagnosis: The unit is not active, and its ExecStartPre check for nm-cloud-setup.service exited with status 1.
proof: distribution.service exists and seen kubelet.log.nm-cloud-check-failed and not kubelet.unit-active is active
excludedBy: network.rule matches "lookup 30[0-9]{3}\b"
prior: 0.5
decidedBy: [host.kubernetes-services]
steps:
  - text: Disable nm-cloud-setup and its timer. RKE2 or k3s tries to start again automatically.
    command: systemctl disable --now nm-cloud-setup.service; systemctl disable --now nm-cloud-setup.timer
    risk: Secondary cloud IP addresses are no longer configured automatically.
sources: ['https://docs.rke2.io/known_issues#networkmanager']

signatures:
  kubelet.log.nm-cloud-check-failed:
    component: kubelet
    health: healthy
    title: Pre-start check found nm-cloud-setup enabled
    in: [host.kubernetes-services]
    pattern: 'ExecStartPre=[^\n]*nm-cloud-setup\.service[^\n]*status=1/FAILURE'
