fixes:
  use-cluster-cidr-in-flannel:
    causes: [flannel-network-differs-from-pod-cidr]
    if: controller-manager.flag-cluster-cidr matches "^[0-9./]+$" on any node
    title: Set the Flannel network to the cluster pod CIDR
    effect: The Flannel pods are recreated. Other pods may lose connectivity for a few seconds.
    risk: moderate
    interrupts: [cni]
    actions:
      - text: Set Network to {controller-manager.flag-cluster-cidr} in net-conf.json.
        api: kube-flannel/configmap/kube-flannel-cfg
        field: [data, net-conf.json]
        format: json
        changes: [{set: [Network], to: '{controller-manager.flag-cluster-cidr}'}]
      - {use: recreate-pods, with: {namespace: kube-flannel, selector: app=flannel}}
    verify:
      says: Flannel keeps running on every node
      command: '{use:kubectl} -n kube-flannel rollout status daemonset kube-flannel-ds --timeout=3s'
      stable: 15
      within: 120
