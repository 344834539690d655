e=$(crictl ps --label io.kubernetes.pod.namespace=kube-system --name '^etcd$' -q 2>/dev/null | head -n 1)
in="crictl exec $e"
if [ -z "$e" ]; then
  e=$(for each in $(ctr -n k8s.io tasks ls 2>/dev/null | awk '$3 == "RUNNING" { print $1 }'); do
    ctr -n k8s.io containers ls -q \
      'labels."io.kubernetes.pod.namespace"==kube-system,labels."io.kubernetes.container.name"==etcd' |
      grep -qx "$each" && echo "$each"
  done | head -n 1)
  in="ctr -n k8s.io tasks exec --exec-id gordian-$$ $e"
fi
# A service has no container; use the host etcdctl.
[ -n "$e" ] || in='env'
etcdctl() {
  $in etcdctl --endpoints "${endpoint:-https://127.0.0.1:2379}" --cacert {path.etcd-ca-cert} \
    --cert {path.etcd-server-cert} --key {path.etcd-server-key} "$@"
}
