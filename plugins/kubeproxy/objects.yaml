# kube-proxy writes all of its rules when it starts.
actions:
  restart-kube-proxy:
    text: Stop the kube-proxy process of the node; the kubelet restarts it.
    run: for p in $(pgrep -f '^([^ ]*/)?kube-proxy '); do ! grep -qs -e kubepods -e /system.slice/kube-proxy "/proc/$p/cgroup" || kill -TERM "$p"; done
    undo: for p in $(pgrep -f '^([^ ]*/)?kube-proxy '); do ! grep -qs -e kubepods -e /system.slice/kube-proxy "/proc/$p/cgroup" || kill -TERM "$p"; done

fixes:
  rewrite-service-rules:
    causes: [kube-proxy-rules-flushed, kube-proxy-jump-missing]
    title: Restart kube-proxy, so that it writes its rules again
    effect: 'Whatever removed the rules may remove them again, such as "flush ruleset" in /etc/nftables.conf.'
    risk: moderate
    interrupts: [kube-proxy]
    actions: [restart-kube-proxy]
    verify:
      command: |
        nft list table ip kube-proxy >/dev/null 2>&1 ||
          { iptables -w -t nat -S PREROUTING | grep -q KUBE-SERVICES && iptables -w -t nat -S KUBE-SERVICES | grep -q 'cluster IP'; }
      says: the Service rules are back
      stable: 10

verifications:
  kube-proxy-is-ready:
    says: all kube-proxy pods are ready, and do not restart
    command: |
      {use:kubectl} -n kube-system wait pod -l k8s-app=kube-proxy --for=condition=Ready --timeout=3s &&
        ! {use:kubectl} -n kube-system get pod -l k8s-app=kube-proxy -o 'jsonpath={$..restartCount}' | grep -q '[1-9]'
    stable: 10
    within: 90
