# Fixes for a change that is a likely cause (state.yaml). Each is rolled back unless it helps.
fixes:
  revert-distribution-file:
    causes: [changed.distribution-files, added.distribution-files, removed.distribution-files]
    title: Revert the change to {object.file}
    effect: The service restarts; containers keep running.
    risk: high
    downtime: 60
    interrupts: [kubelet]
    paths: ['{path.config}', '{path.config}.d/*.yaml', '{path.kubernetes}/registries.yaml']
    affects: ['*']
    actions:
      - {text: 'Undo the change to {object.file}, and keep its other settings.', edit: '{object.file}', revert: true, mode: '0600'}
      - restart-kubelet
    verify: kubelet-answers
