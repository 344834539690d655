cause: crio-cgroupfs-kubelet-systemd
component: runtime
title: 'cgroup driver mismatch: CRI-O uses cgroupfs, the kubelet uses systemd'
sentence: CRI-O on {node} uses cgroupfs, but the kubelet is configured for systemd
object: {setting: crio.runtime.cgroup_manager, in: /etc/crio, actual: cgroupfs}
messages:
  - 'cri-o configured with cgroupfs cgroup manager, but received systemd slice as parent'
why: >-
  The kubelet passes a systemd slice, but the runtime expects a cgroupfs path, so sandbox creation fails. (kubelet 1.31
  and later get the driver from CRI-O 1.28 and later.)
impact: Sandbox creation fails, and new pods on the node stay in ContainerCreating.
diagnosis: 'The runtime is CRI-O with cgroup_manager = "cgroupfs", while the kubelet has cgroupDriver: systemd.'
proof:
  all: [runtime.name is crio, runtime.crio-cgroup-driver is cgroupfs, kubelet.cgroup-driver is systemd]
excludedBy: seen kubelet.log.driver-from-cri or runtime.crio-cgroup-driver is systemd
supports:
  - strong: seen kubelet.log.cgroup-slice-refused
  - strong: runtime.crio-cgroup-driver is cgroupfs and kubelet.cgroup-driver is systemd
  - moderate: runtime.crio-cgroup-driver is cgroupfs
contradicts:
  - strong: kubelet.cgroup-driver is cgroupfs
prior: 0.2
explains: [static-pods, cni, kube-proxy, tigera-operator]
decidedBy: [runtime.crio-config, kubelet.config]
repair:
  file: /etc/crio/crio.conf.d/99-gordian-cgroup.conf
  to: |
    [crio.runtime]
    cgroup_manager = "systemd"
    conmon_cgroup = "pod"
steps:
  - text: Compare the kubelet and runtime cgroup drivers.
    command: crio config 2>/dev/null | grep cgroup_manager; grep cgroupDriver {path.kubelet-config}
  - text: Drain the node and set cgroup_manager = "systemd" in a CRI-O drop-in file.
    command: (set -C; printf '[crio.runtime]\ncgroup_manager = "systemd"\nconmon_cgroup = "pod"\n' > /etc/crio/crio.conf.d/02-cgroup-manager.conf)
    risk: 'Creates a drop-in file. To roll back, delete it.'
  - text: Restart CRI-O, then the kubelet.
    command: systemctl restart crio {unit.kubelet}
    risk: Restarts every container on the node once; do one node at a time.
sources:
  - https://kubernetes.io/docs/setup/production-environment/container-runtimes/#cri-o
  - https://github.com/cri-o/cri-o/blob/main/docs/crio.conf.5.md
