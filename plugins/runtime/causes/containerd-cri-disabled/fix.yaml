fixes:
  enable-containerd-cri:
    causes: [containerd-cri-disabled]
    if: runtime.file-present is true and runtime.file-cri-disabled is true
    title: Remove cri from containerd's disabled_plugins
    effect: >-
      containerd and the kubelet restart. Containers keep running meanwhile; the kubelet recreates sandboxes whose
      settings changed.
    risk: moderate
    downtime: 60
    interrupts: [runtime, kubelet]
    actions:
      - edit: '{path.runtime-settings}'
        format: toml
        changes:
          - {removeItem: cri, in: [disabled_plugins]}
          - {removeItem: io.containerd.grpc.v1.cri, in: [disabled_plugins]}
          - {removeItem: io.containerd.cri.v1.runtime, in: [disabled_plugins]}
          - {removeItem: io.containerd.cri.v1.images, in: [disabled_plugins]}
        text: Remove "cri" from disabled_plugins.
      - edit: '{path.runtime-settings}'
        format: toml
        if: runtime.file-version is 2 and kubelet.cgroup-driver is systemd
        changes:
          - set: [plugins, io.containerd.grpc.v1.cri, containerd, runtimes, runc, runtime_type]
            to: io.containerd.runc.v2
            ifMissing: true
          - {set: [plugins, io.containerd.grpc.v1.cri, containerd, runtimes, runc, options, SystemdCgroup], to: true}
        text: Set SystemdCgroup = true for runc to match the kubelet's cgroup driver.
      - edit: '{path.runtime-settings}'
        format: toml
        if: runtime.file-version is 3 and kubelet.cgroup-driver is systemd
        changes:
          - set: [plugins, io.containerd.cri.v1.runtime, containerd, runtimes, runc, runtime_type]
            to: io.containerd.runc.v2
            ifMissing: true
          - set: [plugins, io.containerd.cri.v1.runtime, containerd, runtimes, runc, options, SystemdCgroup]
            to: true
        text: Set SystemdCgroup = true for runc to match the kubelet's cgroup driver.
      - edit: '{path.runtime-settings}'
        format: toml
        check: '! grep -q ''^[[:space:]]*\['' /etc/containerd/config.toml'
        if: runtime.file-version is 1 and kubelet.cgroup-driver is systemd
        changes:
          - {set: [version], to: 2}
          - set: [plugins, io.containerd.grpc.v1.cri, containerd, runtimes, runc, runtime_type]
            to: io.containerd.runc.v2
            ifMissing: true
          - {set: [plugins, io.containerd.grpc.v1.cri, containerd, runtimes, runc, options, SystemdCgroup], to: true}
        text: >-
          Set version = 2 in config.toml (the file has no custom settings). Then set SystemdCgroup = true for runc to match the kubelet's cgroup
          driver.
      - restart-containerd
      - restart-kubelet
    verify: containerd-and-kubelet-answer
