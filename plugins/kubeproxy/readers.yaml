# The programs that read these files, and what follows a change to one.
readers:
  kube-proxy-files:
    reads: ['ConfigMap kube-system/kube-proxy:config.conf', 'ConfigMap kube-system/kube-proxy:kubeconfig.conf']
    effect: The kube-proxy pods are recreated. Their rules stay in place meanwhile.
    risk: moderate
    interrupts: [kube-proxy]
    actions:
      - {use: recreate-pods, with: {namespace: kube-system, selector: k8s-app=kube-proxy}}
    verify: kube-proxy-is-ready
