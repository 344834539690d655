fixes:
  allow-cgroup-v1:
    causes: [kubelet-cgroup-v1-refused]
    title: Temporarily allow cgroup v1 in the kubelet
    effect: The kubelet restarts; containers keep running.
    workaround: The node stays on cgroup v1, which a future Kubernetes release will not support; migrate it to cgroup v2.
    risk: moderate
    interrupts: [kubelet]
    actions:
      - edit: '{path.kubelet-config}'
        format: yaml
        changes:
          - {set: [failCgroupV1], to: false}
        text: 'Set failCgroupV1: false.'
      - restart-kubelet
    verify: kubelet-answers
