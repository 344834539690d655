facts:
  apiserver.kube-vip-kubeconfig:
    type: text
    from: [apiserver.kube-vip]
    section: kubeconfig
    pattern: ^kubeconfig (?P<value>\S+)$

probes:
  apiserver.kube-vip:
    component: apiserver
    writer: control-plane
    wave: 2
    title: kube-vip kubeconfig and latest log
    ask: crictl logs --tail 50 $(crictl ps -a --name kube-vip -q | head -n 1)
    run: !file kube-vip.sh
    seconds: 6
    kilobytes: 128
    keep: tail
    privilege: root
    syntax: klog
