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

fixes:
  set-static-pod-flag:
    objects: {flag: '--*', in: '{path.manifests}/*.yaml'}
    title: Change {object.name} of {component}
    effect: 'The kubelet recreates the static pod. If the kubeadm-config ConfigMap has the flag too, change it there before the next upgrade.'
    risk: high
    downtime: 60
    snapshotsEtcd: true
    paths: ['{path.manifests}/*.yaml']
    ask: {id: value, question: 'Which value should {object.name} have?', value: '{object.expected}', pattern: '^\S+$'}
    actions:
      - text: Set {object.name} to {option.value}.
        edit: '{object.in}'
        format: yaml
        changes: [{setFlag: '{object.name}', to: '{option.value}', in: [spec, containers, 0, command]}]
    verify: control-plane-runs
