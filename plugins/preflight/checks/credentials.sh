[ -z "$ROOT" ] || na recorded-node
{use:changed-files}
# An edited kubeconfig must name a user that the API server accepts. All three components list Services.
kubeconfig_row() {
  error=$(kubectl --cache-dir=/dev/null --kubeconfig "$2" --request-timeout=3s \
    get --raw '/api/v1/services?limit=1' 2>&1 >/dev/null) || case $error in
  *'cannot list'*) echo "cannot-start $2 (Forbidden)" ;;
  *'must be logged in'*) echo "cannot-start $2 (Unauthorized)" ;;
  *x509:*) echo "cannot-start $2 (x509)" ;;
  *) incomplete failed services ;;
  esac
}
for process in /proc/[0-9]*; do
  read -r name <"$process/comm" || continue
  # The kubelet writes its file itself while it joins.
  case $name in
  kubelet) set -- 20 {path.kubelet-kubeconfig} ;;
  kube-scheduler) set -- 2 {path.scheduler-kubeconfig} ;;
  kube-controller) set -- 2 {path.controller-manager-kubeconfig} ;;
  *) continue ;;
  esac
  ! host_network "$process" || rows kubeconfig_row "$(changed "$name" "${process##*/}" "$@")"
done 2>/dev/null
:
