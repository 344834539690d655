fixes:
  retry-static-pod-admission:
    causes: [static-pod-refused-at-admission]
    title: Restart the kubelet to retry static pod admission
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    actions: [restart-kubelet]
    verify: control-plane-runs
