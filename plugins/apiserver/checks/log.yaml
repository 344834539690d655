probes:
  apiserver.log:
    component: apiserver
    writer: control-plane
    wave: 2
    title: Latest kube-apiserver log
    ask: crictl logs --tail 50 $(crictl ps -a --name kube-apiserver -q | head -n 1)
    run: |-
      {use:part-log}
      case {runs.kube-apiserver} in *.service) part {runs.kube-apiserver} kube-apiserver 'authentication|available_controller|dispatcher|cacher|watcher|healthz|wrap|writers|genericapiserver|clientconn|storage_[a-z]*' ;;
      *) podlog kube-system 'kube-apiserver-*' kube-apiserver 800 ;; esac
    seconds: 6
    kilobytes: 768
    keep: tail
    privilege: root
    paths:
      - '*/var/log/pods/kube-system_kube-apiserver-*/kube-apiserver/*.log'
      - /kube-system/kube-apiserver-*/logs.txt
      - '*/pods/logs/kube-system/kube-apiserver-*/kube-apiserver*.log'
      - '*/kube-system/kube-apiserver-*/kube-apiserver.log'
    syntax: klog
    recognize:
      - '^==> \S*[/_]kube-apiserver[-_/]\S* <==$'
      - '^(\S+ std(out|err) [FP] )?[IWEF]\d{4} \d\d:\d\d:\d\d\.\d+ +(\d+ {term.apiserver-source-file}|1 (controller|server|options|instance|clientconn|handler|run|status))\.go(?P<foreign>.*(?:[Ff]ailed to (?:parse kubelet flag|run Kubelet|\w+ kubelet config)|"failed complete|[Ll]eaderelection lost))?'
      - '\[core\] .*(grpc|addrConn|SubChannel)'

terms:
  apiserver-source-file: 'authentication|available_controller|controllerbase|dynamic_\w+|dispatcher|cacher|watcher|healthz|wrap|writers|lease'
