cause: distribution-service-stopped
component: kubelet
title: Kubernetes distribution service was stopped
sentence: 'The {unit.kubelet} service on {node} was stopped: its unit is {kubelet.unit-active} and {kubelet.unit-enabled}'
object:
  - {if: distribution.service exists, unit: '{unit.kubelet}', actual: not running, expected: running}
  - {unit: '{unit.kubelet}', actual: not running}
messages:
  - 'Stopped Lightweight Kubernetes'
  - 'The connection to the server 127.0.0.1:6443 was refused'
why: >-
  If the service had exited on its own, systemd would have restarted it, so it was stopped by a command. Older versions exit with an error when
  stopped and the unit shows as failed. Existing containers keep running, but they are not monitored, and no new ones start.
impact: 'The node becomes NotReady. Existing containers keep running, but new ones do not start and crashed ones are not restarted.'
diagnosis: The unit is inactive or failed, and the journal shows systemd stopping it.
proof: kubelet.unit-active in [inactive, failed] and seen kubelet.log.service-stopping
excludedBy:
  any:
    - seen host.log.final-log and not seen host.log.ends-with-the-rest
    - kubelet.unit-load in [bad-setting, error]
prior: 0.3
decidedBy: [kubelet.unit, kubelet.journal]
repair: {unit: '{unit.kubelet}', to: running}
steps:
  - text: Find out why the service was stopped, then start and enable it.
    command: systemctl enable --now {unit.kubelet}
sources: [https://docs.k3s.io/upgrades/killall]

signatures:
  kubelet.log.service-stopping:
    component: kubelet
    health: degraded
    title: systemd received a request to stop the service
    in: [kubelet.journal]
    pattern: 'systemd\[1\]: Stopping .*(?:Lightweight Kubernetes|Rancher Kubernetes Engine|k0s - Zero|microk8s\.daemon-kubelite)'
