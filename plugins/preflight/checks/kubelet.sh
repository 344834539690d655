[ -z "$ROOT" ] || na recorded-node
generated=$(kubectl --cache-dir=/dev/null --kubeconfig "$ROOT{path.kubelet-kubeconfig}" --request-timeout=10s \
  -n kube-system get configmap kubelet-config -o 'jsonpath={.data.kubelet}') || exit
show "$ROOT{path.kubelet-config}"
section generated
# kubeadm always turns on rotation:
# https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/componentconfigs/kubelet.go
printf '%s\n' "$generated" | sed 's/^rotateCertificates: false$/rotateCertificates: true/'
section status
echo 'done'
