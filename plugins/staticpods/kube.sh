kube() {
  conf={path.admin-kubeconfig}
  [ -r $conf ] || conf={path.kubelet-kubeconfig}
  kubectl --cache-dir=/dev/null --kubeconfig $conf --request-timeout=5s "$@"
}
