fixes:
  remove-kubelet-flag:
    causes: [kubelet-removed-flag]
    if: seen kubelet.log.unknown-flag
    title: Remove {seen.flag} from the kubelet flags
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    rejected: '{seen.flag}'
    affects: ['--{difference.obsolete}']
    actions:
      - edit: '{path.kubelet-flags}'
        format: lines
        ifThere: true
        text: 'Remove the unknown flag from {path.kubelet-flags}.'
        changes:
          - {replace: '(^|[ \"''=])(--{difference.obsolete})(=[^ \"'']*)?(?:[ ]|($|[\"'']))', with: \1\4}
      - edit: /etc/default/kubelet
        format: lines
        ifThere: true
        text: Remove the unknown flag from /etc/default/kubelet.
        changes:
          - {replace: '(^|[ \"''=])(--{difference.obsolete})(=[^ \"'']*)?(?:[ ]|($|[\"'']))', with: \1\4}
      - edit: /etc/sysconfig/kubelet
        format: lines
        ifThere: true
        text: Remove the unknown flag from /etc/sysconfig/kubelet.
        changes:
          - {replace: '(^|[ \"''=])(--{difference.obsolete})(=[^ \"'']*)?(?:[ ]|($|[\"'']))', with: \1\4}
      - edit: /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
        format: lines
        ifThere: true
        changes:
          - {replace: '(^|[ \"''=])(--{difference.obsolete})(=[^ \"'']*)?(?:[ ]|($|[\"'']))', with: \1\4}
        text: Remove the unknown flag from /etc/systemd/system/kubelet.service.d/10-kubeadm.conf.
      - edit: /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
        format: lines
        ifThere: true
        changes:
          - {replace: '(^|[ \"''=])(--{difference.obsolete})(=[^ \"'']*)?(?:[ ]|($|[\"'']))', with: \1\4}
        text: Remove the unknown flag from /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf.
      - restart-kubelet
    verify: kubelet-answers

  correct-kubelet-flag:
    causes: [kubelet-removed-flag]
    if: seen kubelet.log.unknown-flag
    title: Correct --{difference.rejected} to --{difference.corrected}
    effect: The kubelet restarts; containers keep running.
    risk: moderate
    interrupts: [kubelet]
    rejected: '{seen.flag}'
    affects: ['*-{difference.rejected}', '--{difference.corrected}']
    actions:
      - edit: '{path.kubelet-flags}'
        format: lines
        ifThere: true
        text: Rename the flag to --{difference.corrected} and keep its value.
        check: |
          {use:flag-is-unset}
          flag_is_unset {difference.corrected} {use:kubelet-flag-files}
        changes:
          - {replace: '(^|[ "''=])--?{difference.rejected}($|[ "''=])', with: '\1--{difference.corrected}\2'}
      - edit: /etc/default/kubelet
        format: lines
        ifThere: true
        text: Rename the flag to --{difference.corrected} and keep its value.
        check: |
          {use:flag-is-unset}
          flag_is_unset {difference.corrected} {use:kubelet-flag-files}
        changes:
          - {replace: '(^|[ "''=])--?{difference.rejected}($|[ "''=])', with: '\1--{difference.corrected}\2'}
      - edit: /etc/sysconfig/kubelet
        format: lines
        ifThere: true
        text: Rename the flag to --{difference.corrected} and keep its value.
        check: |
          {use:flag-is-unset}
          flag_is_unset {difference.corrected} {use:kubelet-flag-files}
        changes:
          - {replace: '(^|[ "''=])--?{difference.rejected}($|[ "''=])', with: '\1--{difference.corrected}\2'}
      - edit: /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
        format: lines
        ifThere: true
        text: Rename the flag to --{difference.corrected} and keep its value.
        check: |
          {use:flag-is-unset}
          flag_is_unset {difference.corrected} {use:kubelet-flag-files}
        changes:
          - {replace: '(^|[ "''=])--?{difference.rejected}($|[ "''=])', with: '\1--{difference.corrected}\2'}
      - edit: /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
        format: lines
        ifThere: true
        text: Rename the flag to --{difference.corrected} and keep its value.
        check: |
          {use:flag-is-unset}
          flag_is_unset {difference.corrected} {use:kubelet-flag-files}
        changes:
          - {replace: '(^|[ "''=])--?{difference.rejected}($|[ "''=])', with: '\1--{difference.corrected}\2'}
      - restart-kubelet
    verify: kubelet-answers

commands:
  kubelet-flag-files:
    run: >-
      {path.kubelet-flags}
      /etc/default/kubelet
      /etc/sysconfig/kubelet
      /etc/systemd/system/kubelet.service.d/10-kubeadm.conf
      /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
