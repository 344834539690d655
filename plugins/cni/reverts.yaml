# Fixes for a change that is a likely cause (state.yaml). Each is rolled back unless it helps.
fixes:
  revert-cni-file:
    causes: [changed.cni-files, added.cni-files, removed.cni-files]
    title: Revert the change to {object.file}
    effect: New pods use the earlier configuration; running pods keep theirs.
    risk: moderate
    paths: ['{path.cni-config}/*']
    affects: ['*']
    actions:
      - {text: 'Undo the change to {object.file}, and keep its other settings.', edit: '{object.file}', revert: true}
    verify: network-serves
