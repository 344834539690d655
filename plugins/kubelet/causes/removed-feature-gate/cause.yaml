cause: removed-feature-gate
component: kubelet
title: Unrecognized or locked feature gate is set
sentence: 'A component on {node} exits at startup: it rejects the feature gate {seen.gate}'
object:
  - {setting: 'featureGates.{seen.gate}'}
  - {flag: --feature-gates}
messages:
  - 'unrecognized feature gate'
  - 'cannot set feature gate ... feature is locked to'
  - 'unrecognized feature-gate key'
why: >-
  Stable feature gates are locked, then removed a few releases later. A component exits at startup if a gate is unknown
  or differs from its locked value. This is typical after an upgrade, with the gate left in a manifest or the kubelet
  config.
impact: >-
  If the feature gate is set on the kubelet, the node becomes NotReady. If it is set on a control plane component, that pod goes into
  CrashLoopBackOff.
diagnosis: >-
  A log shows that a feature gate was rejected. In addition, the kubelet fails to start or a control plane static pod is
  not running.
proof:
  all:
    - seen kubelet.log.feature-gate-refused
    - any:
        - any:
            - kubelet.unit-sub is auto-restart
            - check kubelet.child is failed
            - kubelet.restarts at least 3 and kubelet.started at least now-30s
            - kubelet.unit-active in [activating, failed]
        - static-pods.running[kube-apiserver] is false and static-pods.expected[kube-apiserver] exists
        - static-pods.running[kube-controller-manager] is false and static-pods.expected[kube-controller-manager] exists
        - static-pods.running[kube-scheduler] is false and static-pods.expected[kube-scheduler] exists
        - check apiserver.live is failed
supports:
  - {if: seen kubelet.log.feature-gate-refused, weight: 4}
  - {if: seen kubelet.log.feature-gate-kubeadm, weight: 2.5}
prior: 0.3
decidedBy: [kubelet.journal, apiserver.log, kubelet.config, static-pods.manifests]
repair:
  - {if: 'seen kubelet.log.feature-gate-refused in [apiserver.log]', setting: 'featureGates.{seen.gate}', in: kube-apiserver, do: correct}
  - {if: 'seen kubelet.log.feature-gate-refused in [controller-manager.log]', setting: 'featureGates.{seen.gate}', in: kube-controller-manager, do: correct}
  - {if: 'seen kubelet.log.feature-gate-refused in [scheduler.log]', setting: 'featureGates.{seen.gate}', in: kube-scheduler, do: correct}
  - if: {all: [seen kubelet.log.feature-gate-refused, 'kubelet.unit-sub is auto-restart or kubelet.unit-active in [activating, failed]']}
    setting: 'featureGates.{seen.gate}'
    in: kubelet
    do: correct
steps:
  - text: Find where the feature gate is set.
    command: grep -rn {seen.gate} {path.manifests} {path.kubelet-config} {path.kubelet-flags} /etc/default/kubelet
  - text: >-
      Back up the manifests to another directory, then remove the feature gate from the originals; the kubelet restarts static pods automatically.
    command: cp -a {path.manifests} /root/manifests.before
    risk: The command only creates a backup.
  - text: 'If the feature gate was set on the kubelet, restart the kubelet.'
    command: systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
  - text: >-
      Also remove the feature gate from the kubeadm-config and kubelet-config ConfigMaps, or the next upgrade will restore it.
    command: kubectl -n kube-system get configmap kubeadm-config kubelet-config -o yaml | grep -n -A5 -i featuregates
sources:
  - https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates-removed/
  - https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/

signatures:
  kubelet.log.feature-gate-kubeadm:
    component: kubelet
    title: kubeadm rejects a feature gate
    in: [kubelet.installed]
    pattern: 'unrecognized feature-gate key: (?P<gate>\w+)|featureGates: Invalid value|kubeadm doesn''t recognize feature-gate'
