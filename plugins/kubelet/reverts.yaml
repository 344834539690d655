# Fixes for a change that is a likely cause (state.yaml). Each is rolled back unless it helps.
fixes:
  revert-kubelet-file:
    causes: [changed.kubelet-config, added.kubelet-config, removed.kubelet-config, changed.kubelet-flags, added.kubelet-flags, removed.kubelet-flags, changed.kubelet-unit, added.kubelet-unit, removed.kubelet-unit]
    title: Revert the change to {object.file}
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    paths:
      - '{path.kubelet-config}'
      - '{path.kubelet}/instance-config.yaml'
      - '{path.kubelet-flags}'
      - '{path.kubernetes}/*.d/*.conf'
      - '{path.kubelet}/*.d/*.conf'
      - '/etc/default/kubelet'
      - '/etc/sysconfig/kubelet'
      - '/etc/systemd/system/kubelet.service'
      - '/etc/systemd/system/kubelet.service.d/*.conf'
      - '/usr/lib/systemd/system/kubelet.service.d/*.conf'
    affects: ['*']
    actions:
      - {text: 'Undo the change to {object.file}, and keep its other settings.', edit: '{object.file}', revert: true}
      - restart-kubelet
    verify: kubelet-answers
