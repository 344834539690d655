cause: kubelet-stopped
component: kubelet
title: kubelet is stopped
sentence: 'The kubelet on {node} was stopped: its unit is {kubelet.unit-active} and {kubelet.unit-enabled}'
object: {unit: '{unit.kubelet}', actual: not running, expected: running}
messages:
  - 'Kubelet stopped posting node status'
  - 'dial tcp ...:10250: connect: connection refused'
  - 'The connection to the server ... was refused - did you specify the right host or port?'
why: >-
  The kubelet was stopped; its log shows no crash. Existing static pods keep running, but no pods are started or monitored.
impact: The node becomes NotReady. Existing containers keep running, but none are started or restarted.
diagnosis: >-
  The kubelet unit is inactive, although the kubelet config file exists. systemd lists the unit as loaded or masked.
proof:
  all: [kubelet.unit-active is inactive, 'kubelet.unit-load in [loaded, masked]', kubelet.config-present is true]
excludedBy:
  any:
    - kubelet.unit-active is active
    - check kubelet.installed is degraded
    - kubelet.not-started-for exists
    - host.kubelet-stopper exists
    - seen kubelet.log.dependency-failed within 60 minutes
supports:
  - hint: seen kubelet.log.node-silent
  - strong: kubelet.unit-active is inactive
prior: 0.2
decidedBy: [kubelet.unit]
steps:
  - text: Start the kubelet and enable it at boot.
    command: systemctl unmask {unit.kubelet} && systemctl enable --now {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
sources: [https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/]

facts:
  kubelet.not-started-for:
    type: text
    from: [kubelet.status]
    pattern: '(?P<value>(?:Condition|Assert)\w+=\S.*) was not met'

signatures:
  kubelet.log.dependency-failed:
    component: kubelet
    title: A dependency of the kubelet unit failed
    in: [kubelet.journal]
    pattern: Dependency failed for kubelet

  kubelet.log.node-silent:
    component: kubelet
    title: The kubelet stopped posting node status
    in: ['*']
    pattern: Kubelet stopped posting node status|reason:? ?\\*"?NodeStatusUnknown
