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
    usual:
      '*': ['*=0s', '*=0', '*=false', '*={}', '*=""', 'apiVersion=kubeproxy.config.k8s.io/*', 'kind=KubeProxyConfiguration', 'bindAddress=0.0.0.0', 'clusterCIDR=*', 'mode=iptables', 'clientConnection.kubeconfig=/var/lib/kube-proxy/kubeconfig.conf']
