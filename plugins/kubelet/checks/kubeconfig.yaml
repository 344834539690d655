facts:
  kubelet.server: {type: text, from: [kubelet.kubeconfig], pattern: '^\s*server:\s*(?P<value>\S+)'}

probes:
  kubelet.kubeconfig:
    component: kubelet
    suggest: false
    writer: root
    title: API server address in the kubelet kubeconfig
    ask: 'grep server: {path.kubelet-kubeconfig}'
    run: !file kubeconfig.sh
    syntax: yaml
    privilege: root
    seconds: 3
    kilobytes: 16
