fixes:
  restore-cni-config-watch:
    causes: [containerd-stale-cni-dir-watch]
    if: runtime.name is containerd
    title: Restart containerd so that it watches the CNI config directory again
    effect: containerd restarts; containers keep running. Pods waiting for the network start.
    risk: moderate
    interrupts: [runtime]
    actions: [restart-containerd]
    verify: network-serves
