cause: k0s-binaries-not-executable
component: host
title: Host blocks execution of the bundled k0s binaries
sentence: Execution of {seen.program} is denied on {node}
object: {file: '{seen.program}'}
messages:
  - 'fork/exec /var/lib/k0s/bin/etcd: permission denied'
  - 'fork/exec /var/lib/k0s/bin/...: operation not permitted'
why: >-
  k0s extracts etcd, the kubelet, and its other binaries into its data directory. Hardened hosts mount /var with noexec or allow only binaries
  installed from packages to run.
impact: >-
  k0s cannot start etcd, the kubelet, or its other components, so the controller is down or the worker is NotReady.
diagnosis: A recent log entry shows that execution of a binary extracted by k0s was denied.
proof: seen host.log.k0s-exec-denied and seen host.log.k0s-exec-denied within 10 minutes
supports:
  - strong: seen host.log.k0s-exec-denied and seen host.log.k0s-exec-denied within 10 minutes
prior: 0.4
decidedBy: [kubelet.journal]
steps:
  - text: Check whether the noexec mount option, fapolicyd, or SELinux blocks execution.
    command: 'findmnt -T {seen.program} -o TARGET,OPTIONS; systemctl is-active fapolicyd; getenforce'
  - text: Remove noexec from the mount and from /etc/fstab, or point the k0s --data-dir to another filesystem.
    command: 'mount -o remount,exec {your.mount_point} && systemctl restart {unit.kubelet}'
    risk: The affected service starts or restarts.
sources:
  - https://github.com/k0sproject/k0s/issues/448

signatures:
  host.log.k0s-exec-denied:
    component: host
    title: Host blocks execution of the bundled k0s binaries
    in: ['*']
    pattern: 'fork/exec (?P<program>/\S*k0s[^/\s]*/bin/[\w.-]+): (?:operation not permitted|permission denied)'
