a=$(sed -n 's/^ *- --advertise-address=//p' {path.manifests}/kube-apiserver.yaml 2>/dev/null | head -n 1)
a=${a:-$(sed -n 's#^ *server: *"\{0,1\}https://\([^:"/]*\).*#\1#p' {path.kubelet-kubeconfig} | head -n 1 |
  xargs -r ip -4 route get | sed -n 's/.* src \([0-9.]*\).*/\1/p' | head -n 1)}
for p in 6443 2379 2380 10250; do
  ss -Hltn "sport = :$p" | grep -q -E "($a|[*]|0[.]0[.]0[.]0|\[::\]):$p" || continue
  curl -sk -o /dev/null --noproxy '*' --connect-timeout 3 --max-time 5 "https://$a:$p/"
  case $? in
  7 | 28)
    echo "$a:$p: no connection"
    exit 1
    ;;
  esac
done
