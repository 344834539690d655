remedies:
  runtime-start:
    causes: [runtime-stopped]
    if: runtime.name in [containerd, crio, docker, cri-docker]
    title: Start {runtime.name}
    effect: Nothing that runs is interrupted; the kubelet starts its pods again.
    risk: low
    interrupts: []
    actions:
      - unit: '{runtime.name}'
        do: unmask
        text: Unmask its unit.
        if: runtime.unit-load is masked
      - unit: '{runtime.name}'
        do: enable
        text: Let it start at boot.
      - unit: '{runtime.name}'
        do: start
        text: Start it.
    verify:
      command: systemctl is-active --quiet {runtime.name} && { crictl info >/dev/null 2>&1 || ! command -v ctr >/dev/null || ctr -n k8s.io containers ls -q >/dev/null; }
      says: the runtime runs and answers
      stable: 15
      within: 90
