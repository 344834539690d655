section context
date -u '+now %Y-%m-%dT%H:%M:%SZ'
sed -n 's/^ *- --advertise-address=/api-host /p' "$ROOT{path.manifests}/kube-apiserver.yaml" 2>/dev/null
sed -n 's#^ *server: *"\{0,1\}https://\[\{0,1\}\([^]"/]*\).*#\1#p' "$ROOT{path.kubelet-kubeconfig}" "$ROOT{path.admin-kubeconfig}" "$ROOT{path.super-admin-kubeconfig}" "$ROOT{path.controller-manager-kubeconfig}" "$ROOT{path.scheduler-kubeconfig}" 2>/dev/null | sed 's/.*@//;s/:[0-9]*$//;s/^/api-host /' | sort -u
sed -n 's#^ *- --advertise-client-urls=https\{0,1\}://\([^:,]*\):.*#etcd-host \1#p' "$ROOT{path.manifests}/etcd.yaml" 2>/dev/null
