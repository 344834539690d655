systemctl status --no-pager -l -n 0 kube-apiserver.service kube-controller-manager.service kube-scheduler.service \
  kube-proxy.service etcd.service k3s.service k3s-agent.service rke2-server.service rke2-agent.service \
  k0scontroller.service k0sworker.service 2>/dev/null
true
