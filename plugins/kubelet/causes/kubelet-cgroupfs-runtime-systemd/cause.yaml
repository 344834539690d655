cause: kubelet-cgroupfs-runtime-systemd
component: kubelet
title: 'cgroup driver mismatch: kubelet uses cgroupfs, runtime uses systemd'
sentence: The kubelet on {node} uses cgroupfs, but the container runtime uses systemd
object: {setting: cgroupDriver, in: '{path.kubelet-config}', actual: cgroupfs}
messages:
  - 'expected cgroupsPath to be of format "slice:prefix:name" for systemd cgroups'
  - 'cri-o configured with systemd cgroup manager, but did not receive slice as parent'
  - 'cgroup-parent for systemd cgroup should be a valid slice'
why: >-
  The runtime expects a systemd slice but gets a cgroupfs path, so runc rejects every new container. No sandbox starts,
  and restarting the kubelet takes down the whole control plane.
impact: >-
  New pods stay in ContainerCreating. On a control plane node, restarting the kubelet also takes down the control plane
  pods.
diagnosis: The kubelet's cgroup driver is cgroupfs, while the runtime's is systemd.
proof: kubelet.cgroup-driver is cgroupfs and runtime.cgroup-driver is systemd
excludedBy:
  any:
    - runtime.answers-runtime-config is true and kubelet.version-minor at least 31
    - seen kubelet.log.driver-from-cri
    - runtime.docker-cgroup-driver exists
    - seen kubelet.log.follows-runtime
    - runtime.version-major at least 2 and kubelet.version-minor at least 31
supports:
  - strong: seen kubelet.log.cgroup-path
  - hint: runtime.churning-pod-count at least 3
  - hint: seen runtime.log.docker-set-systemd
contradicts:
  - strong: kubelet.cgroup-driver is systemd
  - strong: runtime.cgroup-driver is cgroupfs
prior: 0.3
explains: [static-pods, cni, kube-proxy, tigera-operator]
decidedBy: [kubelet.config, runtime.config]
repair: {if: runtime.cgroup-driver is systemd, setting: cgroupDriver, in: '{path.kubelet-config}', to: systemd}
steps:
  - text: Compare the kubelet and runtime cgroup drivers.
    command: grep cgroupDriver {path.kubelet-config}; containerd config dump | grep SystemdCgroup
  - text: 'Back up the kubelet config and set cgroupDriver: systemd.'
    command: 'cp -a {path.kubelet-config} /root/kubelet-config.before && sed -i ''s/^cgroupDriver:.*/cgroupDriver: systemd/'' {path.kubelet-config}'
    risk: Changes one line in the kubelet config.
  - text: Restart the kubelet.
    command: systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
  - text: Also set cgroupDriver in the kubelet-config ConfigMap, or the next kubeadm upgrade will revert it.
    command: kubectl -n kube-system edit configmap kubelet-config
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/configure-cgroup-driver/
  - https://kubernetes.io/docs/setup/production-environment/container-runtimes/

signatures:
  kubelet.log.follows-runtime:
    component: kubelet
    health: healthy
    title: This kubelet gets its cgroup driver from the runtime
    in: [kubelet.installed]
    pattern: \sv1\.(?:3[1-9]|[4-9]\d)\.\d+\S*\s.*containerd://[2-9]\.

  runtime.log.docker-set-systemd:
    component: runtime
    health: degraded
    title: Docker is configured with the systemd cgroup driver
    in: [kubelet.installed]
    pattern: native\.cgroupdriver=systemd
