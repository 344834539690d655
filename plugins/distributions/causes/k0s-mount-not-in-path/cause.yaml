cause: k0s-mount-not-in-path
component: kubelet
title: k0s kubelet cannot find the mount command in PATH
sentence: '{seen.program} is not in the PATH of the k0s service on {node}, so pod volumes cannot be mounted'
object: {program: '{seen.program}', actual: missing, expected: present}
messages:
  - 'Mount failed: exec: "mount": executable file not found in $PATH'
why: >-
  k0s bundles most of its dependencies, but not mount and umount. The kubelet calls them for almost every pod; on NixOS
  and minimal images, the service cannot find them.
impact: Volume mounts fail, and almost all new pods on the node are stuck in ContainerCreating.
diagnosis: The kubelet logs "executable file not found in $PATH" for mount or umount.
proof:
  any:
    - seen kubelet.log.k0s-no-mount within 5 minutes
supports:
  - strong: seen kubelet.log.k0s-no-mount within 10 minutes
prior: 0.3
decidedBy: [kubelet.journal]
steps:
  - text: >-
      Install util-linux if the mount command is missing. Otherwise, add its directory to Environment=PATH= in the k0s
      unit (on NixOS, to the service's "path" option).
    command: command -v mount umount; systemctl edit {unit.kubelet}
    risk: Takes effect when the component reloads its configuration.
  - text: Restart k0s.
    command: k0s stop; k0s start
    risk: Running pods are not affected.
sources:
  - https://github.com/k0sproject/k0s/issues/3386
  - https://docs.k0sproject.io/stable/external-runtime-deps/

signatures:
  # Go error for a missing binary. Thread 3386 confirms the fault, but its log line was not read.
  kubelet.log.k0s-no-mount:
    component: kubelet
    title: kubelet cannot run the mount command
    in: ['*']
    pattern: 'exec: \\*"(?P<program>u?mount)\\*": executable file not found in \$PATH[^\n]*(?:component=kubelet|/var/lib/k0s/)'
