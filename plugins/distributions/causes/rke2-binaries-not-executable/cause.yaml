cause: rke2-binaries-not-executable
component: host
title: Execution of RKE2 or k3s binaries is denied
sentence: Execution of {seen.program} is denied on {node}
object: {file: '{seen.program}'}
messages:
  - 'fork/exec /var/lib/rancher/...: operation not permitted'
  - 'fork/exec /var/lib/rancher/...: permission denied'
why: >-
  containerd and the kubelet are extracted under /var/lib/rancher and are not installed from OS packages. They can be blocked by fapolicyd ("operation
  not permitted"), or by a noexec mount or SELinux ("permission denied").
impact: containerd or the kubelet cannot start. The node is NotReady or never registers.
diagnosis: >-
  The recent service log shows "operation not permitted" or "permission denied" when executing a bundled binary.
proof:
  any:
    - seen host.log.rke2-exec-denied and seen host.log.rke2-exec-denied within 10 minutes
    # A newly started run has not reached that point yet.
    - seen host.log.rke2-exec-denied within 1 minutes and kubelet.unit-active is activating
supports:
  - strong: seen host.log.rke2-exec-denied within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Check fapolicyd, mount options, and SELinux denials.
    command: >-
      systemctl is-active fapolicyd; findmnt -T /var/lib/rancher -o TARGET,OPTIONS; ausearch -m avc,fanotify -ts recent
  - text: If fapolicyd blocks the binaries, allow execution from the RKE2 or k3s directories.
    command: >-
      printf 'allow perm=any all : dir=%s\n' /var/lib/rancher/ /opt/cni/ /run/k3s/ /var/lib/kubelet/ >>
      /etc/fapolicyd/rules.d/80-rke2.rules && fagenrules --load && systemctl restart fapolicyd
    risk: Any binary in these directories can run.
  - text: >-
      If noexec is the cause, remove it from the mount options and /etc/fstab. If SELinux is the cause, install
      rke2-selinux or k3s-selinux.
    command: mount -o remount,exec {your.mount_point}
  - text: Restart {unit.kubelet} on this node.
    command: systemctl restart {unit.kubelet}
    risk: The service restarts; running pods are not affected.
sources:
  - https://github.com/rancher/rke2/issues/3454
  - https://github.com/rancher/rke2/issues/2848

signatures:
  host.log.rke2-exec-denied:
    component: host
    title: Execution of RKE2 or k3s binaries is denied
    in: ['*']
    pattern: 'fork/exec (?P<program>/\S*/(?:rke2|k3s)/(?:data/[^/\s]+/)?bin/[\w.-]+): (?:operation not permitted|permission denied)'
