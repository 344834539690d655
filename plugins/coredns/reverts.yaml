# Fixes for a change that is a likely cause (state.yaml). Each is rolled back unless it helps.
fixes:
  revert-corefile:
    causes: [changed.coredns-config]
    title: Revert the change to the Corefile
    effect: The CoreDNS pods are recreated, so DNS is unavailable for a few seconds.
    risk: moderate
    downtime: 10
    interrupts: [coredns]
    actions:
      - {text: 'Undo the change, and keep the other settings.', api: kube-system/configmap/coredns, field: [data, Corefile], revert: true}
      - {use: recreate-pods, with: {namespace: kube-system, selector: k8s-app=kube-dns}}
    verify:
      command: '{use:kubectl} -n kube-system rollout status deployment coredns --timeout=3s'
      says: the CoreDNS pods are ready
      stable: 10
      within: 90
