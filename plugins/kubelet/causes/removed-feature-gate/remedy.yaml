remedies:
  kubelet-gate-out:
    causes: [removed-feature-gate]
    if:
      all:
        - seen kubelet.log.feature-gate-refused
        - kubelet.unit-sub is auto-restart or kubelet.unit-active in [activating, failed]
    title: Take the feature gate {seen.gate} out of the kubelet's settings
    effect: The kubelet restarts; containers go on running.
    risk: moderate
    interrupts: [kubelet]
    rejected: '{seen.gate}'
    affects: ['featureGates.{difference.obsolete}']
    actions:
      - edit: '{path.kubelet-config}'
        format: yaml
        ifThere: true
        changes:
          - {remove: [featureGates, '{difference.obsolete}']}
        text: Take it out of featureGates.
      - edit: '{path.kubelet-flags}'
        format: lines
        ifThere: true
        changes:
          - {replace: '([=,]){difference.obsolete}=(?:true|false),', with: \1}
          - {replace: ',{difference.obsolete}=(?:true|false)'}
          - {replace: ' ?--feature-gates={difference.obsolete}=(?:true|false)'}
        text: Take it out of --feature-gates in {path.kubelet-flags}, if it stands there.
      - edit: /etc/default/kubelet
        format: lines
        ifThere: true
        changes:
          - {replace: '([=,]){difference.obsolete}=(?:true|false),', with: \1}
          - {replace: ',{difference.obsolete}=(?:true|false)'}
          - {replace: ' ?--feature-gates={difference.obsolete}=(?:true|false)'}
        text: Take it out of --feature-gates in /etc/default/kubelet, if it stands there.
      - edit: /etc/sysconfig/kubelet
        format: lines
        ifThere: true
        changes:
          - {replace: '([=,]){difference.obsolete}=(?:true|false),', with: \1}
          - {replace: ',{difference.obsolete}=(?:true|false)'}
          - {replace: ' ?--feature-gates={difference.obsolete}=(?:true|false)'}
        text: Take it out of --feature-gates in /etc/sysconfig/kubelet, if it stands there.
      - restart-kubelet
    verify: kubelet-answers

  static-pod-gate-out:
    causes: [removed-feature-gate]
    if:
      any:
        - seen kubelet.log.feature-gate-refused in [apiserver.log]
        - seen kubelet.log.feature-gate-refused in [controller-manager.log]
        - seen kubelet.log.feature-gate-refused in [scheduler.log]
    title: Take the feature gate {seen.gate} out of the manifest
    effect: The kubelet starts that static pod anew; no other is touched.
    risk: moderate
    downtime: 30
    rejected: '{seen.gate}'
    actions:
      - edit: '{path.manifests}/kube-apiserver.yaml'
        format: yaml
        if: seen kubelet.log.feature-gate-refused in [apiserver.log]
        changes:
          - {removeFromFlag: --feature-gates, item: '{difference.obsolete}', in: [spec, containers, 0, command]}
        text: Take it out of --feature-gates of kube-apiserver.
      - edit: '{path.manifests}/kube-controller-manager.yaml'
        format: yaml
        if: seen kubelet.log.feature-gate-refused in [controller-manager.log]
        changes:
          - {removeFromFlag: --feature-gates, item: '{difference.obsolete}', in: [spec, containers, 0, command]}
        text: Take it out of --feature-gates of kube-controller-manager.
      - edit: '{path.manifests}/kube-scheduler.yaml'
        format: yaml
        if: seen kubelet.log.feature-gate-refused in [scheduler.log]
        changes:
          - {removeFromFlag: --feature-gates, item: '{difference.obsolete}', in: [spec, containers, 0, command]}
        text: Take it out of --feature-gates of kube-scheduler.
    verify: control-plane-runs
