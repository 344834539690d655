# The programs that read these files, and what follows a change to one.
readers:
  coredns-files:
    reads: ['ConfigMap kube-system/coredns:Corefile']
    effect: The CoreDNS pods are recreated, so DNS is unavailable for a few seconds.
    risk: moderate
    downtime: 10
    interrupts: [coredns]
    actions:
      - {use: recreate-pods, with: {namespace: kube-system, selector: k8s-app=kube-dns}}
    verify:
      command: '{use:kubectl} -n kube-system rollout status deployment coredns --timeout=3s'
      says: the CoreDNS pods are ready
      stable: 10
      within: 90
