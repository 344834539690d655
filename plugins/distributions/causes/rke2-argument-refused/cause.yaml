# For live nodes. In pasted text the same lines support kubelet-removed-flag.
cause: rke2-argument-refused
component: kubelet
title: RKE2 passes an invalid flag to a component
sentence: A component started by RKE2 on {node} rejects {seen.flag} and exits immediately
object: {flag: '{seen.flag}', in: rke2, actual: invalid}
messages:
  - 'Error: unknown flag: ...'
  - 'Kubelet exited: exit status 1'
why: >-
  RKE2 passes kubelet-arg, kube-apiserver-arg, and similar options through unchanged. A flag that is misspelled, was
  removed in an upgrade, or has an invalid value crashes the component on every start. The service may still look
  healthy.
impact: >-
  The kubelet or a control plane component exits on every start. The node is NotReady, or the API, scheduling, or
  controllers are down.
diagnosis: >-
  On an RKE2 node, the kubelet or a control plane component is down and logs "unknown flag" or "invalid argument".
proof:
  all:
    - given distribution.service matches ^rke2
    - any:
        - seen kubelet.log.unknown-flag within 2 minutes and not kubelet.healthz is ok
        - seen kubelet.log.rke2-value-refused within 2 minutes and not kubelet.healthz is ok
        - seen static-pods.log.rke2-flag-refused in [apiserver.log] and static-pods.running[kube-apiserver] is false and static-pods.control-plane is true
        - seen static-pods.log.rke2-flag-refused in [scheduler.log] and static-pods.running[kube-scheduler] is false and static-pods.control-plane is true
        - all:
            - seen static-pods.log.rke2-flag-refused in [controller-manager.log]
            - static-pods.running[kube-controller-manager] is false and static-pods.control-plane is true
prior: 0.5
decidedBy: [kubelet.journal, distribution.settings]
steps:
  - text: Find the invalid flag in the RKE2 config (search without the leading dashes).
    command: grep -rn -A8 -e '-arg:' {path.config}*
  - text: >-
      Fix the flag in the config, or in Rancher if it manages the node, and restart RKE2. Do not edit the manifests:
      RKE2 regenerates them on every start.
    command: systemctl restart --no-block {unit.kubelet}
    risk: The service restarts; running pods are not affected.
sources: ['https://docs.rke2.io/reference/server_config']

signatures:
  kubelet.log.rke2-value-refused:
    component: kubelet
    title: kubelet rejected a flag value
    in: [kubelet.journal*]
    pattern: 'rke2\[\d+\]: [^\n]*invalid argument \\*"[^"\\]*\\*" for \\*"(?P<flag>--[A-Za-z0-9-]+)'

  # One signature for both, so the flag is reported.
  static-pods.log.rke2-flag-refused:
    component: static-pods
    health: healthy
    title: Control plane component has an invalid flag
    in: [apiserver.log, controller-manager.log, scheduler.log]
    pattern: 'Error: (?:unknown flag: |invalid argument "[^"]*" for ")(?P<flag>--[A-Za-z0-9-]+)'
