cause: containerd-systemdcgroup-ignored
component: runtime
title: containerd ignores the SystemdCgroup setting
sentence: /etc/containerd/config.toml on {node} sets SystemdCgroup = true, but containerd uses cgroupfs
object: {setting: SystemdCgroup, in: '{path.runtime-settings}'}
messages:
  - 'Ignoring unknown key in TOML for plugin'
  - 'Pod sandbox changed, it will be killed and re-created'
why: >-
  SystemdCgroup is in the wrong place for this containerd version: in a section for another major version, in a file without a version line, or under
  a non-default runtime. containerd silently ignores it, leaving the node with two cgroup drivers.
impact: 'The cgroup driver mismatch persists: sandboxes are repeatedly recreated and pods go into CrashLoopBackOff.'
diagnosis: >-
  config.toml sets SystemdCgroup = true and the kubelet uses systemd, but the effective containerd driver is cgroupfs.
proof:
  all: [runtime.file-systemd-cgroup is true, runtime.cgroup-driver is cgroupfs, kubelet.cgroup-driver is systemd]
# The kubelet has adopted the driver of containerd.
excludedBy: check runtime.cgroup-driver is degraded and not runtime.unversioned is true
supports:
  - strong: seen runtime.log.ignored-option
  - moderate: runtime.unversioned is true and runtime.file-systemd-cgroup is true
  - moderate: runtime.churning-pod-count at least 3
contradicts:
  - moderate: runtime.cgroup-driver is systemd and kubelet.cgroup-driver is systemd
  - strong: runtime.cgroup-driver is systemd and not runtime.unversioned is true
prior: 0.2
explains: [static-pods, cni, kube-proxy, tigera-operator]
decidedBy: [runtime.config, runtime.config-file]
steps:
  - text: Compare config.toml with the effective configuration.
    command: containerd config dump | grep -n -B6 SystemdCgroup
  - text: Back up the containerd config.toml.
    command: cp -a {path.runtime-settings} /root/config.toml.before
  - text: >-
      Move SystemdCgroup = true to the runc options table that the effective configuration shows, and keep the other
      settings. If config.toml has no version line, add version = 2 at the top.
    risk: Takes effect when the component reloads its configuration.
  - text: Restart containerd and the kubelet.
    command: systemctl restart containerd {unit.kubelet}
    risk: Containers keep running; pods whose settings changed are recreated. Do one node at a time.
sources:
  - https://github.com/containerd/containerd/blob/main/docs/cri/config.md
  - https://kubernetes.io/docs/setup/production-environment/container-runtimes/
