remedies:
  static-pod-copy-aside:
    causes: [static-pod-manifest-duplicate]
    title: Take the copy {static-pods.copy} out of the manifests folder
    effect: The kubelet restarts and runs what the other file says; that component may restart.
    risk: moderate
    downtime: 30
    interrupts: [kubelet]
    paths: ['{path.manifests}/*']
    affects: ['*']
    actions:
      - setAside: '{static-pods.copy}'
        replacedBy: '{static-pods.original}'
        check: '[ ! -h {static-pods.copy} ] && [ ! -h {static-pods.original} ] && [ -s {static-pods.original} ]'
        text: It goes to the backups, outside the folder.
      - restart-kubelet
    verify: control-plane-runs
