state:
  kube-proxy-mode: {kind: setting, name: kube-proxy mode, fact: kube-proxy.mode}
  # The output also has the times of the edits, and a kubeconfig.
  kube-proxy-config:
    kind: file
    name: kube-proxy
    probe: kube-proxy.config
    clusterWide: true
    unless: '(?m)^\S+Z changed .*\n|^apiVersion: v1$(?s:.*)'
    readBy: {kube-proxy: ['*']}
