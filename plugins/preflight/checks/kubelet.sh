[ -z "$ROOT" ] || na recorded-node
generated=$(kubectl --cache-dir=/dev/null --kubeconfig "$ROOT{path.kubelet-kubeconfig}" --request-timeout=10s \
  -n kube-system get configmap kubelet-config -o 'jsonpath={.data.kubelet}') || exit
show "$ROOT{path.kubelet-config}"
section generated
printf '%s\n' "$generated"
section status
echo 'done'
