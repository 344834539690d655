fixes:
  reset-containerd-legacy-cgroup-key:
    causes: [containerd-legacy-systemd-cgroup-key]
    if:
      all: [runtime.file-present is true, runtime.file-version is 2, runtime.file-legacy-systemd-cgroup is true]
    title: Reset the legacy systemd_cgroup key to false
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
          - {set: [plugins, io.containerd.grpc.v1.cri, systemd_cgroup], to: false}
        text: Set systemd_cgroup = false.
      - edit: '{path.runtime-settings}'
        format: toml
        if: kubelet.cgroup-driver is systemd
        changes:
          - set: [plugins, io.containerd.grpc.v1.cri, containerd, runtimes, runc, runtime_type]
            to: io.containerd.runc.v2
            ifMissing: true
          - {set: [plugins, io.containerd.grpc.v1.cri, containerd, runtimes, runc, options, SystemdCgroup], to: true}
        text: Set SystemdCgroup = true for runc to match the kubelet's cgroup driver.
      - restart-containerd
      - restart-kubelet
    verify: containerd-and-kubelet-answer
