section context
clock
echo "now $TODAY"
seen=$NL
once() {
  case $seen in
  *"$NL$ROW$NL"*) ;;
  *)
    seen=$seen$ROW$NL
    printf '%s\n' "$ROW"
    ;;
  esac
}
set -- "$ROOT{path.manifests}/kube-apiserver.yaml" "$ROOT{path.kubelet-kubeconfig}" "$ROOT{path.admin-kubeconfig}"
set -- "$@" "$ROOT{path.super-admin-kubeconfig}" "$ROOT{path.controller-manager-kubeconfig}"
set -- "$@" "$ROOT{path.scheduler-kubeconfig}" "$ROOT{path.manifests}/etcd.yaml"
recall hosts sed -n -e 's/^ *- --advertise-address=/api-host /p' \
  -e 's#^ *- --advertise-client-urls=https\{0,1\}://\([^:,]*\):.*#etcd-host \1#p' \
  -e '/^ *server: *"\{0,1\}https:/!d' -e 's#^[^/]*//\[\{0,1\}\([^]"/]*\).*#\1#' -e 's/.*@//' \
  -e 's/:[0-9]*$//' -e 's/^/api-host /p' "$@"
rows once "$hosts"
