written="$ROOT{path.written-manifests}/kube-controller-manager.yaml" url=https://127.0.0.1:10257
[ -e "$written" ] || [ -e "$ROOT{path.manifests}/kube-controller-manager.yaml" ] ||
  [ -e "$ROOT{path.controller-manager-kubeconfig}" ] || na no-kube-controller-manager
# RKE2 up to 1.21 disables the secure port.
setting port --secure-port= "$written" && [ "$port" = 0 ] && url=http://127.0.0.1:10252
section healthz
curl -sS -k --noproxy '*' --connect-timeout 2 --max-time 5 -w '\n# http %{http_code}\n' "$url/healthz?verbose" 2>&1
printf '# curl %s\n' "$?"
