fixes:
  remove-static-pod-flag:
    causes: [static-pod-bad-flag]
    if: seen static-pods.log.bad-flag
    title: Remove {seen.flag} from the manifest
    effect: 'The kubelet recreates the modified static pod; other pods are not affected.'
    risk: moderate
    downtime: 30
    rejected: '{seen.flag}'
    affects: ['--{difference.obsolete}']
    actions:
      - edit: '{path.manifests}/kube-apiserver.yaml'
        format: yaml
        if: seen static-pods.log.bad-flag in [apiserver.log, apiserver.log-after-edit]
        text: Remove the flag from the kube-apiserver manifest.
        changes:
          - {removeFlag: '--{difference.obsolete}', in: [spec, containers, 0, command]}
      - edit: '{path.manifests}/kube-controller-manager.yaml'
        format: yaml
        if: seen static-pods.log.bad-flag in [controller-manager.log]
        text: Remove the flag from the kube-controller-manager manifest.
        changes:
          - {removeFlag: '--{difference.obsolete}', in: [spec, containers, 0, command]}
      - edit: '{path.manifests}/kube-scheduler.yaml'
        format: yaml
        if: seen static-pods.log.bad-flag in [scheduler.log]
        text: Remove the flag from the kube-scheduler manifest.
        changes:
          - {removeFlag: '--{difference.obsolete}', in: [spec, containers, 0, command]}
      - edit: '{path.manifests}/etcd.yaml'
        format: yaml
        if: seen static-pods.log.bad-flag in [etcd.log]
        changes:
          - {removeFlag: '--{difference.obsolete}', in: [spec, containers, 0, command]}
        text: Remove the flag from the etcd manifest.
    verify: control-plane-runs
    snapshotsEtcd: true

  correct-static-pod-flag:
    causes: [static-pod-bad-flag]
    if: seen static-pods.log.bad-flag
    title: Correct --{difference.rejected} to --{difference.corrected}
    effect: 'The kubelet recreates the modified static pod; other pods are not affected.'
    risk: moderate
    downtime: 30
    rejected: '{seen.flag}'
    affects: ['*-{difference.rejected}', '--{difference.corrected}']
    actions:
      - edit: '{path.manifests}/kube-apiserver.yaml'
        format: lines
        if: seen static-pods.log.bad-flag in [apiserver.log, apiserver.log-after-edit]
        text: Rename the flag to --{difference.corrected} and keep its value.
        check: |
          {use:flag-is-unset}
          flag_is_unset {difference.corrected} {path.manifests}/kube-apiserver.yaml
        changes:
          - {replace: '(^|[ "''=])--?{difference.rejected}($|[ "''=])', with: '\1--{difference.corrected}\2'}
      - edit: '{path.manifests}/kube-controller-manager.yaml'
        format: lines
        if: seen static-pods.log.bad-flag in [controller-manager.log]
        text: Rename the flag to --{difference.corrected} and keep its value.
        check: |
          {use:flag-is-unset}
          flag_is_unset {difference.corrected} {path.manifests}/kube-controller-manager.yaml
        changes:
          - {replace: '(^|[ "''=])--?{difference.rejected}($|[ "''=])', with: '\1--{difference.corrected}\2'}
      - edit: '{path.manifests}/kube-scheduler.yaml'
        format: lines
        if: seen static-pods.log.bad-flag in [scheduler.log]
        text: Rename the flag to --{difference.corrected} and keep its value.
        check: |
          {use:flag-is-unset}
          flag_is_unset {difference.corrected} {path.manifests}/kube-scheduler.yaml
        changes:
          - {replace: '(^|[ "''=])--?{difference.rejected}($|[ "''=])', with: '\1--{difference.corrected}\2'}
      - edit: '{path.manifests}/etcd.yaml'
        format: lines
        if: seen static-pods.log.bad-flag in [etcd.log]
        text: Rename the flag to --{difference.corrected} and keep its value.
        check: |
          {use:flag-is-unset}
          flag_is_unset {difference.corrected} {path.manifests}/etcd.yaml
        changes:
          - {replace: '(^|[ "''=])--?{difference.rejected}($|[ "''=])', with: '\1--{difference.corrected}\2'}
    verify: control-plane-runs
    snapshotsEtcd: true
