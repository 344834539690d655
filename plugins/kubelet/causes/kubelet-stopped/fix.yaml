fixes:
  kubelet-start:
    causes: [kubelet-stopped, distribution-service-stopped]
    title: Enable and start the kubelet
    effect: Running workloads and services are not interrupted.
    risk: low
    actions:
      - unit: '{unit.kubelet}'
        do: unmask
        if: kubelet.unit-load is masked
        text: Unmask the kubelet unit.
      - {use: start-unit, with: {name: '{unit.kubelet}'}}
    verify: kubelet-answers
