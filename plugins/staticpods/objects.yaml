# Changes to static pod manifests.
actions:
  generate-manifest:
    text: Generate the kube-{with.name} manifest.
    risk: 'Manual edits to the lost manifest are not restored, including authentication, authorization and TLS settings.'
    check: |
      {use:kube}
      command -v kubeadm >/dev/null && kube get --raw /livez >/dev/null
    run: |
      {use:kube}
      kube -n kube-system get configmap kubeadm-config -o 'jsonpath={$.data.ClusterConfiguration}' >"$KEEP/kubeadm.yaml" &&
      grep -q '^kind: ClusterConfiguration' "$KEEP/kubeadm.yaml" || exit 1
      kubeadm init phase control-plane {with.name} --config "$KEEP/kubeadm.yaml"
    touches: ['{path.manifests}/kube-{with.name}.yaml']
    seconds: 120
