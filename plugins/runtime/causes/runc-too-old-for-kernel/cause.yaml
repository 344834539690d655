cause: runc-too-old-for-kernel
component: runtime
title: runc is too old for this kernel
sentence: runc on {node} is too old for the running kernel
object: {program: runc, actual: '{runtime.runc-version}'}
messages:
  - 'this version of runc doesn''t work on cgroups v2'
  - 'memory.kmem.limit_in_bytes: no such file or directory'
why: >-
  A new distribution kernel or a switch to cgroup v2 requires a runc version that supports it. An old runc cannot create
  any containers, which looks like a kubelet failure.
impact: No containers can be created on the node; pods stay in ContainerCreating.
diagnosis: >-
  runc is older than 1.1.10, and logs show an error such as unsupported cgroup v2 or a missing
  memory.kmem.limit_in_bytes.
proof: check runtime.runc-known-old is failed
supports:
  - strong: seen runtime.log.runc-old-kernel
prior: 0.3
decidedBy: [runtime.version, host.system, host.cgroup]
steps:
  - text: Check the runc, kernel and cgroup versions.
    command: runc --version; uname -r; stat -fc %T /sys/fs/cgroup
  - text: Upgrade runc (included in the containerd.io package) and restart the runtime.
    command: apt-get install --only-upgrade containerd.io runc; systemctl restart {unit.runtime}
    risk: Existing containers keep running.
sources:
  - https://github.com/opencontainers/runc/blob/main/CHANGELOG.md
  - https://github.com/opencontainers/runc/blob/main/docs/cgroup-v2.md

signatures:
  runtime.log.runc-old-kernel:
    component: runtime
    title: runc is incompatible with this kernel
    in: ['*']
    pattern:
      - 'this version of runc doesn''t work on cgroups v2'
      - 'memory\.kmem\.limit_in_bytes: no such file or directory'
      - 'OCI runtime create failed[^\n]*cgroups: cgroup mountpoint does not exist'
      - 'container_linux\.go:\d+[^\n]*mountpoint for devices not found'
      - '(?:OCI runtime|container_linux\.go)[^\n]*unknown capability \\*"CAP_(?:PERFMON|BPF|CHECKPOINT_RESTORE)'
