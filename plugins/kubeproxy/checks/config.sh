[ -r "$ROOT{path.admin-kubeconfig}" ] || na no-admin-kubeconfig
map=/api/v1/namespaces/kube-system/configmaps/kube-proxy
section "$map"
# The object records its last writer and write time.
kubectl --kubeconfig "$ROOT{path.admin-kubeconfig}" --cache-dir=/dev/null --request-timeout=4s -n kube-system \
  get configmap kube-proxy \
  -o "go-template={{ range .metadata.managedFields }}{{ if ne .manager \"kubeadm\" }}{{ println .time \"changed $map\" }}{{ end }}{{ end }}{{ range .data }}{{ println . }}{{ end }}"
