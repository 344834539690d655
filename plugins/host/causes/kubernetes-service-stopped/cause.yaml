cause: kubernetes-service-stopped
component: host
title: Kubernetes systemd service is stopped
sentence: '{subject} on {node} is enabled but stopped'
object: {unit: '{subject}', actual: not running}
messages:
  - 'The connection to the server ... was refused - did you specify the right host or port?'
  - 'microk8s is not running'
why: >-
  In this installation the component is a systemd service, not a pod, so the kubelet does not restart it. It did not
  fail; a user or process stopped it.
impact: The component stays down on this node until its service is started.
diagnosis: The systemd unit of a Kubernetes component is enabled but inactive.
proof: host.kubernetes-service is inactive
prior: 0.2
explains: [etcd]
decidedBy: [host.kubernetes-services]
steps:
  - text: Check the journal for what stopped the service.
    command: journalctl -u {subject} -n 30 --no-pager
  - text: Start the service.
    command: systemctl start {subject}
    risk: The affected service starts or restarts.
sources: [https://www.freedesktop.org/software/systemd/man/latest/systemctl.html]
