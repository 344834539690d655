fixes:
  regenerate-static-pod-manifest:
    causes: [static-pod-manifest-missing]
    if:
      all:
        - kubelet.static-pod-path matches ^{path.manifests}/?$
        - static-pods.has-manifest[kube-apiserver] is true
        - static-pods.running[kube-apiserver] is true
    title: Regenerate the missing manifest with kubeadm from the cluster configuration
    effect: The kubelet starts the missing component; others are not affected.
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
        text: Generate the kube-scheduler manifest.
        risk: 'Manual edits to the lost manifest are not restored, including authentication, authorization and TLS settings.'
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
        text: Generate the kube-controller-manager manifest.
        risk: 'Manual edits to the lost manifest are not restored, including authentication, authorization and TLS settings.'
    verify: control-plane-runs

  restore-static-pod-path:
    causes: [static-pod-manifest-missing]
    if:
      all: [kubelet.static-pod-path exists, 'not kubelet.static-pod-path matches ^{path.manifests}/?$']
    title: Point the kubelet to the kubeadm manifests directory
    effect: The kubelet restarts and starts the control plane on this node.
    risk: moderate
    interrupts: [kubelet]
    affects: [staticPodPath]
    actions:
      - edit: '{path.kubelet-config}'
        format: yaml
        check: '[ -e {path.manifests}/kube-apiserver.yaml ]'
        changes:
          - {set: [staticPodPath], to: '{path.manifests}'}
        text: Set staticPodPath to {path.manifests} in the kubelet configuration.
      - restart-kubelet
    verify: control-plane-runs
