fixes:
  enable-pod-cidr-allocation:
    causes: [node-podcidr-not-assigned]
    if:
      all: [controller-manager.flag-cluster-cidr exists, not controller-manager.flag-allocate-node-cidrs is "true"]
    title: Enable pod CIDR allocation in the controller manager
    effect: >-
      The kubelet restarts the controller manager; the API stays available. Every Node without a pod CIDR gets one, which a rollback
      cannot remove.
    risk: moderate
    interrupts: [controller-manager]
    actions:
      - edit: '{path.manifests}/kube-controller-manager.yaml'
        format: yaml
        text: Enable --allocate-node-cidrs; --cluster-cidr is already set.
        changes:
          - {setFlag: --allocate-node-cidrs, to: 'true', in: [spec, containers, 0, command]}
    verify:
      command: |
        {use:kube}
        nodes=$(kube get nodes -o 'go-template={{ range .items }}{{ if not .spec.podCIDR }}{{ .metadata.name }} {{ end }}{{ end }}') && [ -z "$nodes" ]
      says: every node has a pod CIDR
      stable: 10
      within: 240
