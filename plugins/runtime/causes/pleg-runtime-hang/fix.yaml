fixes:
  resume-containerd:
    causes: [pleg-runtime-hang]
    if: runtime.name is containerd and runtime.process-state is T
    title: Resume the stopped containerd process
    effect: Running workloads and services are not interrupted.
    risk: low
    actions:
      - run: kill -CONT "$(systemctl show {unit.runtime} -p MainPID --value)"
        undo: kill -STOP "$(systemctl show {unit.runtime} -p MainPID --value)"
        check: '[ "$(sed -n ''s/^State:[[:space:]]*\(.\).*/\1/p'' "/proc/$(systemctl show {unit.runtime} -p MainPID --value)/status")" = T ]'
        text: Send SIGCONT to containerd.
    verify: containerd-and-kubelet-answer

  containerd-restart:
    causes: [pleg-runtime-hang]
    if: runtime.name is containerd and runtime.answer is none and runtime.process-state in [S, R]
    title: Restart unresponsive containerd
    effect: >-
      containerd and the kubelet restart. Containers keep running meanwhile; the kubelet recreates sandboxes whose
      settings changed.
    risk: moderate
    downtime: 30
    interrupts: [runtime, kubelet]
    actions: [restart-containerd, restart-kubelet]
    verify: containerd-and-kubelet-answer
