probes:
  coredns.log:
    component: coredns
    writer: control-plane
    wave: 2
    title: CoreDNS log
    ask: kubectl get pods,networkpolicies -n kube-system -o wide; kubectl logs -n kube-system -l k8s-app=kube-dns --tail 50
    run: !file log.sh
    privilege: root
    paths:
      - '*/var/log/pods/kube-system_*coredns-*/coredns/*.log'
      - /kube-system/coredns-*/logs.txt
      - '*/pods/logs/kube-system/coredns-*/coredns*.log'
      - '*/kube-system/coredns-*/coredns.log'
    syntax: klog
    kilobytes: 128
    recognize: ^==> \S*[/_]coredns[-_/]\S* <==$|plugin/(loop|errors|kubernetes|forward|reload)|^CoreDNS-1\.|\[(INFO|WARNING|ERROR|FATAL)\] plugin/
