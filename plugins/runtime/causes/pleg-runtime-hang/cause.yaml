cause: pleg-runtime-hang
component: runtime
title: Container runtime hangs (PLEG is not healthy)
sentence: The runtime on {node} is up, but kubelet requests to it time out
object:
  - if: runtime.process-state in [T, t]
    unit: '{unit.runtime}'
    actual: unreachable
    sentence: containerd on {node} is suspended (process state {runtime.process-state}) and does not respond
  - {program: '{runtime.name}', actual: unreachable}
  - {program: '{unit.runtime}', actual: unreachable}
messages:
  - 'PLEG is not healthy: pleg was last seen active'
  - 'rpc error: code = DeadlineExceeded desc = context deadline exceeded'
why: >-
  The kubelet lists all containers through the runtime every second. If a call hangs (stuck container, slow disk, too
  many processes), the kubelet gets no updates for minutes, marks the node NotReady, and kills or restarts containers it
  can no longer see.
impact: The node becomes NotReady. Pods get stuck in ContainerCreating or Terminating.
diagnosis: >-
  The runtime is up but does not respond on its socket. Its process is stopped or in state D, or the kubelet logged a
  PLEG error in the last 5 minutes.
proof:
  all:
    - runtime.unit-active is active or (kubelet.other-distribution exists and runtime.process-state exists)
    - runtime.answer is none or (runtime.answer is refused and runtime.process-state in [T, t])
    - runtime.process-state in [T, t, D] or seen kubelet.log.pleg within 5 minutes
excludedBy: runtime.unit-active in [inactive, failed, deactivating] or seen runtime.log.config-invalid
supports:
  - strong: runtime.answer is none
  - strong: seen kubelet.log.pleg within 30 minutes
  - moderate: seen runtime.log.runtime-slow
  - hint: runtime.churning-pod-count at least 3
contradicts:
  - hint: runtime.cgroup-driver exists
prior: 0.1
decidedBy: [runtime.cri-info, runtime.journal, kubelet.journal]
repair:
  if: runtime.name is containerd and runtime.answer is not ok and runtime.process-state in [S, R, T]
  unit: '{unit.runtime}'
  do: restart
steps:
  - text: Check the runtime response time.
    command: time timeout 10 crictl ps > /dev/null
  - text: Look for processes blocked on disk I/O (state D).
    command: ps -eo state,pid,cmd | grep '^D'
  - text: If the runtime hangs, drain the node and restart the runtime. If a process stays in state D, reboot.
    command: systemctl restart containerd
    risk: Containers keep running; pods whose settings changed are recreated. Do one node at a time.
sources:
  - https://kubernetes.io/docs/concepts/architecture/nodes/
  - https://kubernetes.io/docs/setup/production-environment/container-runtimes/

checks:
  runtime.answers:
    component: runtime
    title: Runtime responsiveness
    state: true
    outcomes:
      - if:
          all:
            - runtime.answer is none or (runtime.answer is refused and runtime.process-state in [T, t])
            - runtime.unit-active is active or (kubelet.other-distribution exists and runtime.process-state exists)
        failed: containerd is running, but requests to its socket time out
      - {if: runtime.answer is ok, healthy: 'containerd responds on its socket'}
    otherwise: {unknown: 'The runtime was not queried'}

facts:
  runtime.process-state:
    type: text
    from: [runtime.answer]
    pattern: ^state (?P<value>\S+)
    title: 'containerd process state (T: stopped)'

signatures:
  runtime.log.runtime-slow:
    component: runtime
    title: Runtime request timed out
    in: [kubelet.journal*, runtime.journal]
    pattern: '(?:from runtime service failed|GenericPLEG|kuberuntime|remote_runtime)[^\n]*(?:DeadlineExceeded|operation timeout: context deadline exceeded)|level=fatal msg=\"(?:listing|getting)[^\n]*(?:DeadlineExceeded|context deadline exceeded)'
