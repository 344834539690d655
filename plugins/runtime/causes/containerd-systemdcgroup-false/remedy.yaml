remedies:
  containerd-config-new:
    causes: [containerd-systemdcgroup-false]
    if: runtime.file-present is false
    title: Give containerd a configuration with the systemd cgroup driver
    effect: >-
      containerd and the kubelet restart; containers go on running meanwhile, and the kubelet makes new sandboxes
      where the settings changed.
    risk: moderate
    downtime: 60
    interrupts: [runtime, kubelet]
    actions:
      - place: '{path.runtime-settings}'
        content: |
          version = 2

          [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
            runtime_type = "io.containerd.runc.v2"
            [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
              SystemdCgroup = true
        if: runtime.version-major is 1
        text: 'There is no file, containerd runs with what is built in: write one with this setting alone.'
      - place: '{path.runtime-settings}'
        content: |
          version = 3

          [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
            runtime_type = 'io.containerd.runc.v2'
            [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
              SystemdCgroup = true
        if: runtime.version-major is 2
        text: 'There is no file, containerd runs with what is built in: write one with this setting alone.'
      - restart-containerd
      - restart-kubelet
    verify:
      command: |
        {use:containerd-is-up}
        {use:kubelet-is-up}
        containerd config dump | grep -q 'SystemdCgroup = true' || exit 1
      says: containerd uses systemd; it and the kubelet answer
      stable: 20
      within: 180
