cause: cgroup-pids-missing
component: host
title: Kernel has no pids cgroup controller
sentence: 'The kernel on {node} cannot limit the number of processes: it has no pids cgroup controller'
object: {resource: pids cgroup, actual: missing, expected: present}
messages:
  - 'failed to find subsystem mount for required subsystem: pids'
  - 'missing required cgroups: pids'
why: >-
  Since 1.20, the kubelet requires the pids cgroup. It is missing from kernels built without CONFIG_CGROUP_PIDS, which are common on single-board
  computers and NAS devices. The kubelet only logs an error about top-level QoS containers.
impact: The kubelet fails to start. The node is NotReady or cannot join the cluster.
diagnosis: The kernel was built without CONFIG_CGROUP_PIDS, or /proc/cgroups shows pids as disabled.
proof:
  any:
    - host.kernel-option[CGROUP_PIDS] is missing
    - host.cgroup-v1-enabled[pids] is 0

supports:
  - strong: seen host.log.pids-missing
  - strong: host.kernel-option[CGROUP_PIDS] is missing
prior: 0.3
decidedBy: [host.cgroup, host.kernel-options]
steps:
  - text: Find pids in /proc/cgroups; the last column must be 1.
    command: grep pids /proc/cgroups; zgrep 'CGROUP_PIDS' /proc/config.gz
  - text: >-
      Install a kernel with CONFIG_CGROUP_PIDS or remove cgroup_disable=pids from the kernel command line, then reboot.
    command: cat /proc/cmdline
    risk: The node reboots.
sources:
  - https://kubernetes.io/docs/concepts/policy/pid-limiting/
  - https://github.com/kubernetes/minikube/blob/master/pkg/minikube/reason/known_issues.go

signatures:
  host.log.pids-missing:
    component: host
    title: pids cgroup is missing
    in: ['*']
    pattern: '[Ff]ailed to find subsystem mount for required subsystem: pids|missing (?:required |optional )?cgroups?:[^\n]*\bpids\b|CGROUPS_PIDS: missing|[Ff]ailed to find pids cgroup|CONFIG_CGROUP_PIDS is not set|(?:controller|cgroup)s?\b[^\n]{0,30}\bpids\b[^\n]{0,30}(?:not (?:found|available|enabled)|missing)'
