probes:
  etcd.log:
    component: etcd
    writer: control-plane
    wave: 2
    title: Latest etcd log
    ask: crictl logs --tail 50 $(crictl ps -a --name etcd -q | head -n 1)
    run: |-
      case {runs.etcd} in
      static-pod) podlog kube-system 'etcd-*' etcd 800 ;;
      etcd.service) journalctl -q --no-pager -o short-iso-precise -n 800 -u etcd.service ;;
      # Drop Kubernetes lines from the shared journal; etcd never logs in that format.
      *) journalctl -q --no-pager -o cat -n 3000 -u {runs.etcd} | grep -v -E '^[IWEF][0-9]{4} | component=(kube|containerd|konn)' | tail -n 800 ;;
      esac
    seconds: 6
    kilobytes: 512
    keep: tail
    privilege: root
    paths:
      - '*/var/log/pods/kube-system_etcd-*/etcd/*.log'
      - /kube-system/etcd-*/logs.txt
      - '*/pods/logs/kube-system/etcd-*/etcd*.log'
      - '*/kube-system/etcd-*/etcd.log'
    syntax: klog
    recognize:
      - '^==> \S*[/_]etcd[-_/]\S* <==$|^(\S+ std(out|err) [FP] )?\{"level":"(debug|info|warn|error|fatal|panic|dpanic)","ts":|^(\S+ std(out|err) [FP] )?\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6} [DINWEC] \| [\w/]+: |\betcdserver: |\betcdmain: |\bembed: (rejected|ready)|\brafthttp: |\braft: raft\.node'
      # Stack frames of the server. kube-apiserver contains the client packages.
      - '^\s*(?:created by )?\S*(?:go\.etcd\.io|github\.com/coreos)/etcd/(?:server|etcdmain|etcdserver|mvcc)\b[^\s"]*(?:\(|\.go:\d|$| in goroutine)'
