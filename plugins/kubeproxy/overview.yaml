overview:
  kube-proxy-mode: {shows: setting, name: kube-proxy mode, fact: kube-proxy.mode}
