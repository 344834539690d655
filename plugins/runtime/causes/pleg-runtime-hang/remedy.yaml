remedies:
  containerd-continue:
    causes: [pleg-runtime-hang]
    if: runtime.name is containerd and runtime.process-state is T
    title: Let the stopped process of containerd go on
    effect: Nothing that runs is interrupted.
    risk: low
    actions:
      - run: kill -CONT "$(systemctl show {unit.runtime} -p MainPID --value)"
        undo: kill -STOP "$(systemctl show {unit.runtime} -p MainPID --value)"
        check: '[ "$(sed -n ''s/^State:[[:space:]]*\(.\).*/\1/p'' "/proc/$(systemctl show {unit.runtime} -p MainPID --value)/status")" = T ]'
        text: Send it SIGCONT.
    verify: containerd-and-kubelet-answer

  containerd-restart:
    causes: [pleg-runtime-hang]
    if: runtime.name is containerd and runtime.answer is none and runtime.process-state in [S, R]
    title: Restart containerd, which does not answer
    effect: >-
      containerd and the kubelet restart; containers go on running meanwhile, and the kubelet makes new sandboxes
      where the settings changed.
    risk: moderate
    downtime: 30
    interrupts: [runtime, kubelet]
    actions: [restart-containerd, restart-kubelet]
    verify: containerd-and-kubelet-answer
