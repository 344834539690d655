# Fixes for a change that is a likely cause (state.yaml). Each is rolled back unless it helps.
fixes:
  revert-manifest:
    causes: [changed.manifests, added.manifests, removed.manifests]
    title: Revert the change to {object.file}
    effect: The kubelet recreates the static pod. If the kubeadm-config ConfigMap has the change too, undo it there before the next upgrade.
    risk: high
    downtime: 60
    snapshotsEtcd: true
    paths: ['{path.manifests}/*']
    affects: ['*']
    actions:
      - {text: 'Undo the change to {object.file}, and keep its other settings.', edit: '{object.file}', revert: true, mode: '0600'}
    verify: control-plane-runs
