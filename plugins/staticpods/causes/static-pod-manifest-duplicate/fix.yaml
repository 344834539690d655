fixes:
  move-duplicate-manifest:
    causes: [static-pod-manifest-duplicate]
    title: Move the duplicate {static-pods.copy} out of the manifests directory
    effect: 'The kubelet restarts and uses the remaining manifest; the static pod may also restart.'
    risk: moderate
    downtime: 30
    interrupts: [kubelet]
    paths: ['{path.manifests}/*']
    affects: ['*']
    actions:
      - setAside: '{static-pods.copy}'
        replacedBy: '{static-pods.original}'
        check: '[ ! -h {static-pods.copy} ] && [ ! -h {static-pods.original} ] && [ -s {static-pods.original} ]'
        text: Move the duplicate manifest to the backup directory.
      - restart-kubelet
    verify: control-plane-runs
