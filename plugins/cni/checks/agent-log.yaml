probes:
  cni.agent-log:
    component: cni
    writer: control-plane
    wave: 2
    title: CNI agent logs
    ask: kubectl logs -n kube-system --tail 50 -l k8s-app=calico-node --all-containers
    run: !file agent-log.sh
    privilege: root
    paths:
      - '*/var/log/pods/*_calico-node-*/calico-node/*.log'
      - '*/var/log/pods/*_tigera-operator-*/*/*.log'
      - '*/var/log/pods/*_kube-flannel-*/*/*.log'
      - '*/var/log/pods/*_cilium-*/*/*.log'
      - '*/calico-node-*/logs.txt'
      - '*/tigera-operator-*/logs.txt'
      - '*/kube-flannel-*/logs.txt'
      - '*/cilium-*/logs.txt'
    syntax: klog
    seconds: 8
    kilobytes: 512
    recognize:
      - '^==> \S*[/_](calico|tigera|kube-flannel|cilium|weave)[-_/]\S* <==$'
      - '^(\S+ std(out|err) [FP] )?\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+ \[(DEBUG|INFO|WARNING|ERROR|FATAL|PANIC)\]\[\d+\] '
      - '^(\S+ std(out|err) [FP] )?bird6?: '
      - '(main|match)\.go:\d+\] (Determining|Using interface|Defaulting external)'
      - 'level=\w+ msg=.* subsys='
