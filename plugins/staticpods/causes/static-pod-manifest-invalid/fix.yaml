fixes:
  # The kubelet keeps no earlier version of a manifest, so other mistakes are left to the operator.
  align-static-pod-flags:
    causes: [static-pod-manifest-invalid]
    if: static-pods.misaligned-flag exists and static-pods.other-flag-list does not exist
    title: Correct the indentation of {static-pods.misaligned-flag} in {subject}
    effect: 'The kubelet recreates the modified static pod; other pods are not affected.'
    risk: moderate
    downtime: 30
    snapshotsEtcd: true
    paths: ['{path.manifests}/*.yaml']
    actions:
      - edit: '{object.name}'
        format: lines
        text: Align the flags with the name of the program. Their names and values do not change.
        changes:
          - {replace: '^[ \t]*- *(--[a-z])', with: '    - \1'}
    verify: control-plane-runs
