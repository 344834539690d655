# The programs that read these files, and what follows a change to one.
readers:
  distribution-files:
    reads: ['{path.config}', '{path.config}.d/*.yaml', '{path.kubernetes}/registries.yaml']
    effect: The service restarts; containers keep running.
    risk: high
    downtime: 60
    interrupts: [kubelet]
    actions: [restart-kubelet]
    verify: kubelet-answers
