remedies:
  static-pod-manifest-again:
    causes: [static-pod-manifest-missing]
    if:
      all:
        - kubelet.static-pod-path matches ^{path.manifests}/?$
        - static-pods.has-manifest[kube-apiserver] is true
        - static-pods.running[kube-apiserver] is true
    title: Let kubeadm write the missing manifest anew, from the cluster's own configuration
    effect: The kubelet starts the missing component; no other is touched.
    risk: moderate
    actions:
      - run: |
          {use:kube}
          kube -n kube-system get configmap kubeadm-config -o 'jsonpath={$.data.ClusterConfiguration}' >"$KEEP/kubeadm.yaml" && grep -q '^kind: ClusterConfiguration' "$KEEP/kubeadm.yaml" || exit 1
          kubeadm init phase control-plane scheduler --config "$KEEP/kubeadm.yaml"
        touches: ['{path.manifests}/kube-scheduler.yaml']
        check: |
          {use:kube}
          command -v kubeadm >/dev/null && kube get --raw /livez >/dev/null
        seconds: 120
        if: static-pods.no-manifest[kube-scheduler] exists
        text: Write the manifest of kube-scheduler.
        risk: Settings made only in the lost file are not restored, including authentication, authorization and TLS settings.
      - run: |
          {use:kube}
          kube -n kube-system get configmap kubeadm-config -o 'jsonpath={$.data.ClusterConfiguration}' >"$KEEP/kubeadm.yaml" && grep -q '^kind: ClusterConfiguration' "$KEEP/kubeadm.yaml" || exit 1
          kubeadm init phase control-plane controller-manager --config "$KEEP/kubeadm.yaml"
        touches: ['{path.manifests}/kube-controller-manager.yaml']
        check: |
          {use:kube}
          command -v kubeadm >/dev/null && kube get --raw /livez >/dev/null
        seconds: 120
        if: static-pods.no-manifest[kube-controller-manager] exists
        text: Write the manifest of kube-controller-manager.
        risk: Settings made only in the lost file are not restored, including authentication, authorization and TLS settings.
    verify: control-plane-runs

  static-pod-path-back:
    causes: [static-pod-manifest-missing]
    if:
      all: [kubelet.static-pod-path exists, 'not kubelet.static-pod-path matches ^{path.manifests}/?$']
    title: Let the kubelet read the folder where kubeadm's manifests lie
    effect: The kubelet restarts and starts the control plane of this node.
    risk: moderate
    interrupts: [kubelet]
    affects: [staticPodPath]
    actions:
      - edit: '{path.kubelet-config}'
        format: yaml
        check: '[ -e {path.manifests}/kube-apiserver.yaml ]'
        changes:
          - {set: [staticPodPath], to: '{path.manifests}'}
        text: 'Set staticPodPath: {path.manifests}.'
      - restart-kubelet
    verify: control-plane-runs
