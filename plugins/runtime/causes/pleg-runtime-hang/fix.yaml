fixes:
  # systemd continues a suspended process so that it can stop. A restart cannot end one that waits for a disk (D).
  containerd-restart:
    causes: [pleg-runtime-hang]
    if: runtime.name is containerd and runtime.answer is not ok and runtime.process-state in [S, R, T]
    title: Restart unresponsive containerd
    effect: >-
      containerd and the kubelet restart. Containers keep running meanwhile; the kubelet recreates sandboxes whose
      settings changed.
    risk: moderate
    downtime: 30
    interrupts: [runtime, kubelet]
    actions: [restart-containerd, restart-kubelet]
    verify: containerd-and-kubelet-answer
