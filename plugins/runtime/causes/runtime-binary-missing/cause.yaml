cause: runtime-binary-missing
component: runtime
title: runc binary is missing
sentence: The runtime on {node} cannot execute runc or its shim to start containers
object:
  - {program: '{seen.program}'}
  - {program: '{seen.shim}'}
  - {program: '{seen.path}'}
  - {program: runc}
messages:
  - 'exec: "runc": executable file not found in $PATH'
  - 'runtime "io.containerd.runc.v2" binary not installed'
why: containerd still responds and existing containers keep running, but starting or stopping a container requires runc.
impact: >-
  Existing containers keep running, but none can be started or stopped. Pods get stuck in ContainerCreating or
  Terminating.
diagnosis: >-
  containerd is running, neither runc nor crun is found on the node, and logs from the last 10 minutes show that the
  binary could not be executed.
proof:
  all:
    - seen runtime.log.no-runc within 10 minutes
    - given: runtime.unit-active is active or (kubelet.other-distribution exists and runtime.process-state exists)
    - given: runtime.name is containerd or runtime.process-state exists
    - not runtime.tools is runc
    - not runtime.tools is crun
supports:
  - strong: seen runtime.log.no-runc
contradicts:
  - {if: seen runtime-v1-shim-removed, weight: 5}
  - strong: runtime.tools is runc and not seen runtime.log.no-runc within 2 minutes
prior: 0.2
explains: [etcd]
decidedBy: [runtime.sockets, runtime.journal]
steps:
  - text: Check which binary containerd uses to start containers and whether it exists.
    command: command -v runc; containerd config dump | grep -i BinaryName; journalctl -u containerd --no-pager | grep -i 'executable file not found' | tail -n 3
  - text: 'Reinstall runc from the same source as containerd (Debian: runc; Docker repository: containerd.io).'
    command: apt-get install --reinstall runc
    risk: >-
      Running containers are not affected. Do not mix Debian's runc with containerd.io: the packages replace each other.
  - text: Verify that containers start; the kubelet retries automatically.
    command: ctr -n k8s.io tasks ls
sources: [https://github.com/containerd/containerd/blob/main/docs/getting-started.md#step-2-installing-runc]

facts:
  runtime.tools:
    type: list
    from: [runtime.sockets]
    pattern: ^program (?P<value>\S+)$
    title: Container runtime binaries

signatures:
  runtime.log.no-runc:
    component: runtime
    title: runc, crun or the shim cannot be executed
    in: [runtime.journal, kubelet.journal*, workloads.events]
    pattern:
      - 'exec: \\*"(?P<program>(?:/\S+/)?(?:runc|crun|containerd-shim-runc-v[12]))\\*":? (?:executable file not found|stat \S+ no such file|permission denied)'
      - 'runtime \\*"[^"\\]+\\*" binary not installed \\*"(?P<shim>[^"\\]+)'
      - 'fork/exec (?P<path>/\S*/(?:runc|crun|containerd-shim-runc-v[12])): (?:no such file|permission denied|exec format error)'
      - '[Uu]nable to retrieve OCI runtime error .*exec: \\*"(?P<other>runc|crun)'
