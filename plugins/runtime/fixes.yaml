fixes:
  containerd-systemd-cgroup:
    causes: [containerd-systemdcgroup-false, containerd-systemdcgroup-ignored]
    if: runtime.file-present is true and runtime.file-version in [2, 3]
    title: Switch containerd to the systemd cgroup driver
    effect: >-
      containerd and the kubelet restart. Containers keep running meanwhile; the kubelet recreates sandboxes whose
      settings changed.
    risk: moderate
    downtime: 60
    interrupts: [runtime, kubelet]
    actions:
      - edit: '{path.runtime-settings}'
        format: toml
        if: runtime.file-version is 2
        changes:
          - set: [plugins, io.containerd.grpc.v1.cri, containerd, runtimes, runc, runtime_type]
            to: io.containerd.runc.v2
            ifMissing: true
          - {set: [plugins, io.containerd.grpc.v1.cri, containerd, runtimes, runc, options, SystemdCgroup], to: true}
        text: Set SystemdCgroup = true for runc in the containerd configuration.
      - edit: '{path.runtime-settings}'
        format: toml
        if: runtime.file-version is 3
        changes:
          - set: [plugins, io.containerd.cri.v1.runtime, containerd, runtimes, runc, runtime_type]
            to: io.containerd.runc.v2
            ifMissing: true
          - set: [plugins, io.containerd.cri.v1.runtime, containerd, runtimes, runc, options, SystemdCgroup]
            to: true
        text: Set SystemdCgroup = true for runc in the containerd configuration.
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

commands:
  containerd-is-up:
    run: |
      systemctl is-active --quiet containerd || exit 1
      crictl info >/dev/null 2>&1 || ctr -n k8s.io containers ls -q >/dev/null || exit 1

actions:
  restart-containerd:
    text: Restart containerd.
    unit: '{unit.runtime}'
    do: restart

verifications:
  containerd-and-kubelet-answer:
    says: containerd and the kubelet are running and responding
    command: |
      {use:containerd-is-up}
      {use:kubelet-is-up}
    stable: 20
    within: 180
