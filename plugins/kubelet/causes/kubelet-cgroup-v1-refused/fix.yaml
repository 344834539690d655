fixes:
  allow-cgroup-v1:
    causes: [kubelet-cgroup-v1-refused]
    title: Temporarily allow cgroup v1 in the kubelet
    effect: >-
      The kubelet restarts. This is a workaround that a future Kubernetes release will remove; migrate the node to
      cgroup v2.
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
