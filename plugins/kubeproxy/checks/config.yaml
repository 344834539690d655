probes:
  kube-proxy.config:
    component: kube-proxy
    suggest: false
    writer: control-plane
    wave: 2
    title: kube-proxy ConfigMap
    ask: kubectl -n kube-system get configmap kube-proxy -o yaml
    run: !file config.sh
    anyOf: [kubectl]
    privilege: root
    seconds: 8
    kilobytes: 32
    when: kube-proxy.pod is present
