fixes:
  install-pod-network:
    causes: [cni-config-missing]
    if:
      all:
        - cni.waiting-node exists on any node
        - not node.ready-condition is True on any node
        - not cni.add-on exists on any node
        - not cni.agent exists on any node
        - not cni.config-count at least 1 on any node
    title: Install the pod network add-on of your choice
    effect: The add-on starts on all nodes, usually with full privileges. Its pod range must match the pod subnet of the cluster.
    risk: moderate
    # The manifest is the operator's own, and its objects are all new.
    affects: ['*']
    ask:
      id: manifest
      question: Which file on this computer has the manifest of your pod network, such as Calico or Flannel?
      file: true
      pattern: '(?s).*?\bapiVersion\b.*'
    actions:
      - expect-cni-config
      - {use: create-api-objects, with: {file: '{path.kubernetes}/pod-network.yaml', content: '{option.manifest}'}}
    verify:
      says: a DNS pod is ready on the pod network
      command: |
        {use:kubectl} -n kube-system get pods -l k8s-app=kube-dns -o 'jsonpath={..conditions[?(@.type=="Ready")].status}' | grep -w True
      stable: 5
      within: 300
