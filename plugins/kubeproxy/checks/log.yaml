probes:
  kube-proxy.log:
    component: kube-proxy
    writer: control-plane
    wave: 2
    title: Latest kube-proxy log
    ask: kubectl logs -n kube-system -l k8s-app=kube-proxy --tail 50
    run: |-
      {use:part-log}
      case {runs.kube-proxy} in *.service) part {runs.kube-proxy} kube-proxy 'server_others|server_linux|proxier|conntrack' ;;
      *) podlog kube-system 'kube-proxy-*' kube-proxy 400 ;; esac
    seconds: 6
    keep: tail
    privilege: root
    paths:
      - '*/var/log/pods/kube-system_kube-proxy-*/kube-proxy/*.log'
      - /kube-system/kube-proxy-*/logs.txt
      - '*/pods/logs/kube-system/kube-proxy-*/kube-proxy*.log'
      - '*/kube-system/kube-proxy-*/kube-proxy.log'
    syntax: klog
    recognize: '^==> \S*[/_]kube-proxy[-_/]\S* <==$|^(\S+ std(out|err) [FP] )?[IWEF]\d{4} \d\d:\d\d:\d\d\.\d+ +\d+ (server_others|proxier|server_linux|conntrack|iptables|node|config|shared_informer)\.go.*(prox|Proxier|iptables|ipvs|conntrack)| 1 run\.go:\d+\] .*"failed complete: |\skube-proxy\[\d+\]: '
