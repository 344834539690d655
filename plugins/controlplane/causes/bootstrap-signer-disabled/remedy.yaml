remedies:
  bootstrap-signer-on:
    causes: [bootstrap-signer-disabled]
    if: controller-manager.flag-controllers matches "^\*(?:,-bootstrap-?signer(?:-controller)?|,-?token-?cleaner(?:-controller)?)*$"
    title: Switch the controllers for joining on again, as kubeadm does
    effect: The kubelet starts the controller manager anew; the API goes on answering.
    risk: moderate
    interrupts: [controller-manager]
    actions:
      - edit: '{path.manifests}/kube-controller-manager.yaml'
        format: yaml
        text: Set --controllers to all, the two for joining among them.
        changes:
          - {setFlag: --controllers, to: '*,bootstrapsigner,tokencleaner', in: [spec, containers, 0, command]}
    verify:
      command: |
        {use:control-plane-runs}
        {use:api-is-up}
        kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout 10s -n kube-public get configmap cluster-info -o 'go-template={{ range $k, $v := .data }}{{ $k }} {{ end }}' | grep -q jws-kubeconfig- || ! kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout 10s -n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token -o name | grep -q .
      says: the controller manager runs, and every token has its signature
      stable: 20
      within: 240
