# Fixes for a change that is a likely cause (state.yaml). Each is rolled back unless it helps.
fixes:
  revert-containerd-file:
    causes: [changed.runtime-files, added.runtime-files, removed.runtime-files, changed.runtime-unit, added.runtime-unit, removed.runtime-unit]
    title: Revert the change to {object.file}
    effect: containerd and the kubelet restart; containers keep running.
    risk: moderate
    interrupts: [runtime, kubelet]
    paths: ['{path.runtime-settings}', /etc/containerd/conf.d/*.toml, /etc/systemd/system/containerd.service, /etc/systemd/system/containerd.service.d/*.conf]
    affects: ['*']
    actions:
      - {text: 'Undo the change to {object.file}, and keep its other settings.', edit: '{object.file}', revert: true}
      - restart-containerd
      - restart-kubelet
    verify: containerd-and-kubelet-answer
