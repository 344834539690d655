cause: workload-oom-killed
component: workloads
title: Workload exceeds its memory limit (OOMKilled)
sentence: A container on {node} was killed for exceeding its memory limit
object: {apiField: spec.containers.resources.limits.memory, in: Pod}
messages:
  - 'Reason: OOMKilled Exit Code: 137'
  - 'Memory cgroup out of memory: Killed process'
  - 'command terminated with exit code 137'
why: >-
  The container hit its own limit; the node is not out of memory. The kernel kills the process, and the container exits
  with code 137 (OOMKilled) and restarts.
impact: The container is OOMKilled (exit code 137) and restarted. Repeated kills put the pod in CrashLoopBackOff.
diagnosis: >-
  A pod shows OOMKilled or CrashLoopBackOff, and an OOM kill at the container memory limit was reported in the last 10
  minutes. No control plane process was OOM-killed.
proof:
  all:
    - seen workloads.log.row-oom or given seen workloads.log.row-crash
    - any: [seen workloads.log.oom within 10 minutes, seen workloads.log.oom-kernel within 10 minutes]
    - not seen host.log.oom-control-plane
    - any:
        - not seen workloads.log.oom-node
        - seen workloads.log.row-oom and seen workloads.log.oom-kernel within 10 minutes
        # The kubelet reports SystemOOM for any victim it cannot attribute; the kernel logs which limit was hit.
        - seen workloads.log.oom-kernel within 10 minutes in [host.kernel-log] and not seen workloads.log.oom-node in [host.kernel-log]
excludedBy:
  all:
    - workloads.pod-count at least 1
    - not: workloads.crashing-namespace not in [kube-system, calico-system, calico-apiserver, tigera-operator, kube-flannel, kube-public, metallb-system, ingress-nginx, cert-manager]
supports:
  - strong: seen workloads.log.oom within 10 minutes
  - strong: seen workloads.log.row-oom
  - hint: seen workloads.log.exit-137
  - moderate: seen workloads.log.oom-kernel within 10 minutes
contradicts:
  - strong: seen host.log.control-plane-described
  - strong:
      any:
        - seen kubelet.log.resolv-conf
        - seen kubelet.log.sandbox-image
        - seen kubelet.log.cgroup-path
        - seen kubelet.log.cgroup-slice-refused
  - strong: seen host.log.oom-control-plane
  - moderate: seen workloads.log.oom-node
  - moderate: seen runtime.log.oom
prior: 0.15
decidedBy: [host.kernel-log, runtime.exited, workloads.pods, workloads.events, kubelet.journal]
steps:
  - text: Check the container's memory limit and last state.
    command: kubectl describe pod {your.pod} -n {your.namespace} | grep -E -A8 'Last State|Limits'
  - text: Check the container's memory usage.
    command: kubectl top pod {your.pod} -n {your.namespace} --containers
  - text: Raise the memory limit or reduce the application's memory usage (for Java, set -XX:MaxRAMPercentage).
    command: kubectl -n {your.namespace} set resources deployment {your.name} --limits=memory=1Gi
    risk: The workload's pods are recreated; the node must have enough memory.
sources:
  - https://kubernetes.io/docs/tasks/configure-pod-container/assign-memory-resource/
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/

signatures:
  runtime.log.oom:
    component: host
    title: A process was OOM-killed
    in: [runtime.journal]
    pattern: '(?:containerd|crio|docker)\.service: A process of this unit has been killed by the OOM killer'

  workloads.log.exit-137:
    component: workloads
    health: degraded
    title: Container exited with code 137
    in: [workloads.events]
    pattern: '[Ee]xit ?[Cc]ode\"?: +137\b|exited with code 137'

  workloads.log.oom-kernel:
    component: workloads
    health: degraded
    title: Kernel killed a process that exceeded its cgroup memory limit
    in: [workloads.events, host.kernel-log, runtime.journal, runtime.exited]
    pattern: '[Mm]emory cgroup out of memory|oom-kill:constraint=CONSTRAINT_MEMCG|TaskOOM event'

  workloads.log.oom-node:
    component: host
    health: degraded
    title: Node ran out of memory
    in: [workloads.events, host.kernel-log]
    pattern: 'oom-kill:constraint=CONSTRAINT_NONE|(?:^|[\]:] )Out of memory: Kill(?:ed)? process|System OOM encountered|SystemOOM'

  workloads.log.row-oom:
    component: workloads
    health: degraded
    title: Container status is OOMKilled
    in: [workloads.pods]
    pattern: (?:^|\s)\d+/\d+ +(?:Init:)?(?:OOMKilled)\b
