fixes:
  remove-kubelet-feature-gate:
    causes: [removed-feature-gate]
    if:
      all:
        - seen kubelet.log.feature-gate-refused
        - kubelet.unit-sub is auto-restart or kubelet.unit-active in [activating, failed]
    title: Remove the feature gate {seen.gate} from the kubelet configuration
    effect: The kubelet restarts; containers keep running.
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
        text: Remove the feature gate from featureGates in the kubelet config.
      - edit: '{path.kubelet-flags}'
        format: lines
        ifThere: true
        changes:
          - {replace: '([=,]){difference.obsolete}=(?:true|false),', with: \1}
          - {replace: ',{difference.obsolete}=(?:true|false)'}
          - {replace: ' ?--feature-gates={difference.obsolete}=(?:true|false)'}
        text: 'Remove the rejected gate from --feature-gates in {path.kubelet-flags}, if present.'
      - edit: /etc/default/kubelet
        format: lines
        ifThere: true
        changes:
          - {replace: '([=,]){difference.obsolete}=(?:true|false),', with: \1}
          - {replace: ',{difference.obsolete}=(?:true|false)'}
          - {replace: ' ?--feature-gates={difference.obsolete}=(?:true|false)'}
        text: 'Remove the rejected gate from --feature-gates in /etc/default/kubelet, if present.'
      - edit: /etc/sysconfig/kubelet
        format: lines
        ifThere: true
        changes:
          - {replace: '([=,]){difference.obsolete}=(?:true|false),', with: \1}
          - {replace: ',{difference.obsolete}=(?:true|false)'}
          - {replace: ' ?--feature-gates={difference.obsolete}=(?:true|false)'}
        text: 'Remove the rejected gate from --feature-gates in /etc/sysconfig/kubelet, if present.'
      - restart-kubelet
    verify: kubelet-answers

  remove-static-pod-feature-gate:
    causes: [removed-feature-gate]
    if:
      any:
        - seen kubelet.log.feature-gate-refused in [apiserver.log]
        - seen kubelet.log.feature-gate-refused in [controller-manager.log]
        - seen kubelet.log.feature-gate-refused in [scheduler.log]
    title: Remove the feature gate {seen.gate} from the manifest
    effect: 'The kubelet recreates the edited static pod; other pods are not affected.'
    risk: moderate
    downtime: 30
    rejected: '{seen.gate}'
    actions:
      - edit: '{path.manifests}/kube-apiserver.yaml'
        format: yaml
        if: seen kubelet.log.feature-gate-refused in [apiserver.log]
        changes:
          - {removeFromFlag: --feature-gates, item: '{difference.obsolete}', in: [spec, containers, 0, command]}
        text: Remove the rejected gate from kube-apiserver --feature-gates.
      - edit: '{path.manifests}/kube-controller-manager.yaml'
        format: yaml
        if: seen kubelet.log.feature-gate-refused in [controller-manager.log]
        changes:
          - {removeFromFlag: --feature-gates, item: '{difference.obsolete}', in: [spec, containers, 0, command]}
        text: Remove the rejected gate from kube-controller-manager --feature-gates.
      - edit: '{path.manifests}/kube-scheduler.yaml'
        format: yaml
        if: seen kubelet.log.feature-gate-refused in [scheduler.log]
        changes:
          - {removeFromFlag: --feature-gates, item: '{difference.obsolete}', in: [spec, containers, 0, command]}
        text: Remove the rejected gate from kube-scheduler --feature-gates.
    verify: control-plane-runs
