state:
  kube-proxy-mode: {kind: setting, name: kube-proxy mode, fact: kube-proxy.mode}
