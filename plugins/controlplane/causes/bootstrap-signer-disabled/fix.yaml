fixes:
  enable-bootstrap-controllers:
    causes: [bootstrap-signer-disabled]
    if: controller-manager.flag-controllers matches "^\*(?:,-bootstrap-?signer(?:-controller)?|,-?token-?cleaner(?:-controller)?)*$"
    title: Re-enable the bootstrap token controllers (kubeadm default)
    effect: >-
      The kubelet restarts the controller manager; the API stays available. It signs cluster-info for every valid bootstrap token, and
      deletes the expired ones.
    risk: moderate
    interrupts: [controller-manager]
    actions:
      - edit: '{path.manifests}/kube-controller-manager.yaml'
        format: yaml
        text: Set --controllers=*,bootstrapsigner,tokencleaner.
        changes:
          - {setFlag: --controllers, to: '*,bootstrapsigner,tokencleaner', in: [spec, containers, 0, command]}
    verify:
      command: |
        {use:control-plane-runs}
        {use:api-is-up}
        kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout 10s -n kube-public get configmap cluster-info -o 'go-template={{ range $k, $v := .data }}{{ $k }} {{ end }}' | grep -q jws-kubeconfig- || ! kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout 10s -n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token -o name | grep -q .
      says: the controller manager is running, and every token has a signature
      stable: 20
      within: 240
