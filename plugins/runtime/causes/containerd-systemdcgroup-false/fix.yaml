fixes:
  create-containerd-config:
    causes: [containerd-systemdcgroup-false]
    if: runtime.file-present is false
    title: Create a containerd configuration with the systemd cgroup driver
    effect: >-
      containerd and the kubelet restart. Containers keep running meanwhile; the kubelet recreates sandboxes whose
      settings changed.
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
        text: Create config.toml with only SystemdCgroup set; containerd currently uses built-in defaults.
      - place: '{path.runtime-settings}'
        content: |
          version = 3

          [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
            runtime_type = 'io.containerd.runc.v2'
            [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
              SystemdCgroup = true
        if: runtime.version-major is 2
        text: Create config.toml with only SystemdCgroup set; containerd currently uses built-in defaults.
      - restart-containerd
      - restart-kubelet
    verify:
      command: |
        {use:containerd-is-up}
        {use:kubelet-is-up}
        containerd config dump | grep -q 'SystemdCgroup = true' || exit 1
      says: containerd uses the systemd cgroup driver; containerd and the kubelet respond
      stable: 20
      within: 180
