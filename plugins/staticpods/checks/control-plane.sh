for f in {path.admin-kubeconfig} {path.controller-manager-kubeconfig} {path.scheduler-kubeconfig} \
  {path.kubelet-kubeconfig} {path.apiserver-cert} {path.etcd-server-cert} \
  {path.etcd-ca-cert} {path.etcd-data}/member; do
  [ -e "$ROOT$f" ] && echo "present $f"
done
for d in {path.kubernetes} {path.manifests}.bak {path.kubernetes}/manifests-backup {path.kubernetes}/tmp; do
  for f in "$ROOT$d"/*.yaml "$ROOT$d"/*.yml "$ROOT$d"/*.bak; do [ -f "$f" ] && echo "stray ${f#"$ROOT"}"; done
done
for c in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  for d in "$ROOT"/var/log/pods/kube-system_$c-*/; do
    [ -d "$d" ] && {
      echo "ran $c"
      break
    }
  done
  runs $c && echo "runs $c"
done
true
