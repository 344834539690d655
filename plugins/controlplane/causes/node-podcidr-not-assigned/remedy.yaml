remedies:
  allocate-node-networks:
    causes: [node-podcidr-not-assigned]
    if:
      all: [controller-manager.flag-cluster-cidr exists, not controller-manager.flag-allocate-node-cidrs is "true"]
    title: Let the controller manager give each node a network for its pods
    effect: The kubelet starts the controller manager anew; the API goes on answering.
    risk: moderate
    interrupts: [controller-manager]
    actions:
      - edit: '{path.manifests}/kube-controller-manager.yaml'
        format: yaml
        text: Set --allocate-node-cidrs; --cluster-cidr is there already.
        changes:
          - {setFlag: --allocate-node-cidrs, to: 'true', in: [spec, containers, 0, command]}
    verify:
      command: |
        {use:kube}
        nodes=$(kube get nodes -o 'go-template={{ range .items }}{{ if not .spec.podCIDR }}{{ .metadata.name }} {{ end }}{{ end }}') && [ -z "$nodes" ]
      says: every node has a network for its pods
      stable: 10
      within: 240
