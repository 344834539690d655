cause: kubelet-cgroup-v1-refused
component: kubelet
title: kubelet fails to start on a cgroup v1 node
sentence: 'The kubelet on {node} exits at startup: the node uses cgroup v1, which kubelet 1.35 and later reject'
object: {mount: /sys/fs/cgroup, actual: cgroup, expected: cgroup2}
messages:
  - 'kubelet is configured to not run on a host using cgroup v1'
  - 'cgroups v1 support is deprecated and will be removed in a future release'
  - '[kubelet-check] The kubelet is not healthy after'
why: 'Since 1.35, failCgroupV1 defaults to true, so the kubelet rejects cgroup v1.'
impact: The kubelet exits at startup. The node is NotReady, or kubeadm init or join times out.
diagnosis: The kubelet logs that it does not run on cgroup v1, and it has failed or keeps restarting.
proof:
  all:
    - seen kubelet.log.cgroup-v1-refused
    - any:
        - any: [kubelet.unit-sub is auto-restart, kubelet.restarts at least 3 and kubelet.started at least now-30s]
        - check kubelet.child is failed
        - kubelet.unit-active in [activating, failed]
excludedBy: kubelet.healthz is ok
supports:
  - moderate: seen kubelet.log.cgroup-v1-fatal
  - hint: seen kubelet.log.never-healthy
  - moderate: seen kubelet.log.cgroup-v1-preflight
  - moderate: seen kubelet.log.cgroup-v1-preflight and seen kubelet.log.check-failed
  - strong: seen kubelet.log.cgroup-v1-refused
contradicts:
  - strong: kubelet.healthz is ok
prior: 0.2
decidedBy: [kubelet.journal, host.cgroup]
steps:
  - text: 'Check the cgroup version: cgroup2fs means v2.'
    command: stat -fc %T /sys/fs/cgroup
  - text: 'Migrate the node to cgroup v2: add systemd.unified_cgroup_hierarchy=1 to the kernel command line and reboot.'
    risk: A reboot stops all pods on the node.
  - text: 'As a workaround, set failCgroupV1: false in {path.kubelet-config} and restart the kubelet.'
    command: systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
sources:
  - https://kubernetes.io/docs/concepts/architecture/cgroups/
  - https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/

signatures:
  kubelet.log.cgroup-v1-preflight:
    component: kubelet
    health: degraded
    title: kubeadm warns that this kubelet rejects cgroup v1 by default
    in: ['*']
    pattern: To explicitly enable cgroups v1 support for kubelet v1\.35 or newer|kubelet configuration option '?FailCgroupV1'? to '?false

  kubelet.log.check-failed:
    component: kubelet
    title: kubeadm timed out waiting for the kubelet
    in: ['*']
    pattern: \[kubelet-check\] The kubelet is not healthy after|\[kubelet-check\] It seems like the kubelet isn't running or healthy

  kubelet.log.cgroup-v1-fatal:
    component: kubelet
    health: failed
    title: 'kubeadm rejects a node with cgroup v1'
    in: ['*']
    pattern: '\[ERROR SystemVerification\]: [^\n]*cgroups? v1'
