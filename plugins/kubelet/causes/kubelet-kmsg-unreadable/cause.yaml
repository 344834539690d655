cause: kubelet-kmsg-unreadable
component: kubelet
title: kubelet cannot open /dev/kmsg
sentence: 'The kubelet exits because it cannot open /dev/kmsg: {seen.why}'
object: {file: /dev/kmsg}
messages:
  - 'failed to create kubelet: open /dev/kmsg: no such file or directory'
  - 'open /dev/kmsg: operation not permitted'
why: >-
  The kubelet reads /dev/kmsg to detect OOM kills. On a containerized node (LXC, Proxmox, rootless Podman), the device is missing or unreadable;
  systemd unit hardening can also hide it.
impact: The kubelet exits at startup. The node is NotReady or never registers.
diagnosis: The kubelet logged an error opening /dev/kmsg in the last 2 minutes.
proof: seen kubelet.log.kmsg and seen kubelet.log.kmsg within 2 minutes
supports:
  - strong: seen kubelet.log.kmsg and seen kubelet.log.kmsg within 2 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Check whether the node is a container or the kubelet unit's settings hide /dev/kmsg.
    command: 'systemd-detect-virt -c; ls -l /dev/kmsg; systemctl show {unit.kubelet} -p PrivateDevices,ProtectKernelLogs,InaccessiblePaths,DevicePolicy'
  - text: >-
      For LXD or Incus, pass /dev/kmsg through from the host. In an unprivileged container, enable the kubelet feature
      gate KubeletInUserNamespace instead.
    command: 'lxc config device add {your.container} kmsg unix-char source=/dev/kmsg path=/dev/kmsg'
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/kubelet-in-userns/
  - https://github.com/k0sproject/k0s/issues/744

signatures:
  kubelet.log.kmsg:
    component: kubelet
    title: kubelet cannot open /dev/kmsg
    in: ['*']
    pattern: 'failed to create kubelet: open /dev/kmsg: (?P<why>no such file or directory|operation not permitted|permission denied)'
