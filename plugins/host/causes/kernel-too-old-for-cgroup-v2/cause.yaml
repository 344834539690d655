cause: kernel-too-old-for-cgroup-v2
component: host
title: Kernel is too old for cgroup v2
sentence: '{node} uses cgroup v2 on kernel {host.kernel}, which has no cgroup v2 device filter'
object: {program: Linux, actual: '{host.kernel}', expected: '5.8+'}
messages:
  - 'bpf_prog_query(BPF_CGROUP_DEVICE) failed: invalid argument'
  - 'bpf_prog_query(BPF_CGROUP_DEVICE) failed: function not implemented'
why: >-
  On cgroup v2, runc controls device access with a BPF program. Kernels before 4.15 (and some single-board kernels)
  cannot load it, so no container starts.
impact: No containers start on the node, and pods are stuck in ContainerCreating.
diagnosis: The node uses cgroup v2 on a kernel older than 5.2, and logs show a BPF_CGROUP_DEVICE error in the last hour.
proof:
  all:
    - host.cgroup is cgroup2
    - host.kernel matches "^(?:3|4|5\.[01])\."
    - seen host.log.bpf-device within 60 minutes
supports:
  - moderate: seen host.log.controller-missing
  - strong: seen host.log.bpf-device
  - strong: host.cgroup is cgroup2 and host.kernel matches "^(?:3|4\.(?:[0-9]|1[0-4]))\."
  - moderate: seen host.log.kernel-refused
  - moderate: seen host.log.kernel-old and seen host.log.cgroup2-host
prior: 0.15
decidedBy: [host.system, host.cgroup, runtime.journal]
steps:
  - text: Check the kernel and cgroup versions.
    command: uname -r; stat -fc %T /sys/fs/cgroup
  - text: Install and boot a newer kernel (5.8 or later).
    risk: Requires a node reboot
  - text: >-
      Alternatively, if the kubelet allows it (before 1.35), switch to cgroup v1 with systemd.unified_cgroup_hierarchy=0
      on the kernel command line.
    risk: Requires a reboot; cgroup v1 is deprecated
sources:
  - https://github.com/opencontainers/runc/blob/main/docs/cgroup-v2.md
  - https://kubernetes.io/docs/concepts/architecture/cgroups/

signatures:
  host.log.bpf-device:
    component: host
    title: Kernel has no cgroup v2 device filter
    in: ['*']
    pattern:
      - 'bpf_prog_query\(BPF_CGROUP_DEVICE\) failed'
      - 'BPF_PROG_ATTACH ?\(BPF_CGROUP_DEVICE'
      - 'BPF_CGROUP_DEVICE\b.*(?:invalid argument|not permitted|not implemented|not supported)'
      - 'setting cgroup config for procHooks process(?: caused)?: (?:load program|bpf_prog)'
      - 'cgroupv?2[^\n]*(?:can''t load|failed to load|load) (?:BPF|bpf|eBPF) (?:device )?(?:filter )?program'

  host.log.cgroup2-host:
    component: host
    health: degraded
    title: cgroup v2 is in use
    in: [host.units]
    pattern: 'cgroup2fs|\btype cgroup2\b|Cgroup Version: +2|unified_cgroup_hierarchy=1|cgroup ?v2\b'

  host.log.controller-missing:
    component: host
    title: Kernel is missing a cgroup v2 controller
    in: ['*']
    pattern: 'has some missing controllers: [^\n]*(?:cpuset|hugetlb|pids)'

  host.log.kernel-old:
    component: host
    health: degraded
    title: Old kernel version
    in: [host.units]
    pattern: (?:Linux \S+|[Kk]ernel(?:[ _-](?:[Vv]ersion|[Rr]elease))? ?[:=]?|KERNEL[_-]VERSION:?|uname -r\S*) *[\"']?(?:3\.\d+|4\.(?:\d|1\d)|5\.[01])\.\d+

  host.log.kernel-refused:
    component: host
    title: Kernel is below the minimum supported version
    in: ['*']
    pattern: 'kernel release \S+ is unsupported|unsupported kernel release|(?:minimal|minimum) (?:kernel )?version is 4\.15|cgroup ?v2[^\n]*requires? (?:a )?kernel|ERROR SystemVerification\]: (?:unsupported|kernel)'
