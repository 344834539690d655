fixes:
  set-containerd-config-version:
    causes: [containerd-systemdcgroup-ignored]
    if:
      all: [runtime.file-present is true, runtime.file-version is 1, runtime.file-systemd-cgroup is true]
    title: Set the containerd configuration version
    effect: >-
      containerd and the kubelet restart. Containers keep running meanwhile; the kubelet recreates sandboxes whose
      settings changed.
    risk: moderate
    downtime: 60
    interrupts: [runtime, kubelet]
    actions:
      - edit: '{path.runtime-settings}'
        format: toml
        check: grep -q 'io.containerd.grpc.v1.cri' /etc/containerd/config.toml && ! grep -q '^[[:space:]]*\[plugins\.["'"'"']\{0,1\}cri\b' /etc/containerd/config.toml
        changes:
          - {set: [version], to: 2}
        text: 'Set version = 2 in config.toml: without it, containerd ignores sections with fully qualified plugin names.'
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
