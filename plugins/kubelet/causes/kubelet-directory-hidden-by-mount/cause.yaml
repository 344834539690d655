cause: kubelet-directory-hidden-by-mount
component: kubelet
title: A volume is mounted over the kubelet directory
sentence: '{path.kubelet} on {node} is a separate mount that lacks the kubelet files'
object: {mount: '{path.kubelet}'}
why: >-
  Mounting a filesystem on a directory hides its contents. The files are most likely still under the mount point and
  were not copied to the new volume.
impact: The kubelet cannot find its config or certificate and does not start. The node is NotReady.
diagnosis: >-
  The kubelet directory is a separate mount, the config file is missing, and the client certificate check fails.
proof:
  all:
    - host.filesystem[{path.kubelet}] exists
    - kubelet.config-present is false
    - check kubelet.client-certificate is failed
supports:
  - strong: host.filesystem[{path.kubelet}] exists and kubelet.config-present is false
prior: 0.3
decidedBy: [host.disks, kubelet.config]
steps:
  - text: Bind-mount the root filesystem (/) and list the files hidden under the mount point.
    command: mkdir -p /mnt/beneath && mount --bind / /mnt/beneath && ls -la /mnt/beneath{path.kubelet}
  - text: Copy the original kubelet files to the new volume and start the kubelet.
    command: cp -a /mnt/beneath{path.kubelet}/. {path.kubelet}/ && umount /mnt/beneath && systemctl restart {unit.kubelet}
sources: ['https://man7.org/linux/man-pages/man8/mount.8.html']
