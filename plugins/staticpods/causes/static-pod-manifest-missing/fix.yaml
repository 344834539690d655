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
      - {use: generate-manifest, with: {name: scheduler}, if: 'static-pods.no-manifest[kube-scheduler] exists'}
      - {use: generate-manifest, with: {name: controller-manager}, if: 'static-pods.no-manifest[kube-controller-manager] exists'}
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
