cause: microk8s-cgroup-controller-withheld
component: kubelet
title: A cgroup controller is not delegated to kubelite
sentence: 'kubelite on {node} exits: the kubepods cgroup is missing a controller'
object: {file: /sys/fs/cgroup/cgroup.subtree_control}
messages:
  - 'failed to initialize top level QOS containers: root container [kubepods] doesn''t exist'
  - 'Failed to start ContainerManager'
why: >-
  The kubelet treats a cgroup as missing if one of its controllers is not enabled. This is usually cpuset, which systemd
  disables unless it is delegated to a service. The cpu controller can also be unavailable while a real-time process is
  running. The API server shares a process with the kubelet and also goes down.
impact: kubelite crashes repeatedly, taking down both the kubelet and the API server on the node.
diagnosis: 'kubelite logs "failed to initialize top level QOS containers: root container [kubepods] doesn''t exist".'
excludedBy: host.cgroup-memory-enabled is 0 or host.cgroup-v1-enabled[pids] is 0
supports:
  - strong: seen kubelet.log.kubelite-no-kubepods within 5 minutes
prior: 0.3
decidedBy: [kubelet.journal]
steps:
  - text: Check which cgroup controllers are available and which are delegated.
    command: grep . /sys/fs/cgroup/cgroup.controllers /sys/fs/cgroup/cgroup.subtree_control
  - text: If cpuset is not delegated, set Delegate=yes for the kubelite service.
    command: >-
      d=/etc/systemd/system/snap.microk8s.daemon-kubelite.service.d; mkdir -p $d && printf '[Service]\nDelegate=yes\n'
      >> $d/delegate.conf && systemctl daemon-reload && snap restart microk8s
    risk: 'MicroK8s restarts. To roll back: remove delegate.conf.'
  - text: >-
      If the cpu cgroup controller is missing, stop the service that runs real-time threads (often rtkit-daemon) and
      restart MicroK8s.
    command: ps -eLo cls,pid,comm | grep -E '^ *(RR|FF)'
sources:
  - https://github.com/canonical/microk8s/issues/4361
  - https://github.com/canonical/microk8s/issues/3895
  - https://github.com/canonical/microk8s/issues/4378
  - https://github.com/canonical/microk8s/pull/4503

signatures:
  kubelet.log.kubelite-no-kubepods:
    component: kubelet
    title: kubelite cannot set up the kubepods cgroup
    in: ['*']
    pattern: 'microk8s\.daemon-kubel[^\n]*failed to initialize top level QOS containers: root container \[kubepods\] doesn''t exist'
