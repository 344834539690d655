# An API server is live even with an empty etcd or without its encryption keys.
# Query the local one, not a load balancer.
manifests={path.manifests}
own_flag() { sed -n "s/^ *- [\"']\{0,1\}--$1=\([^\"' ]*\).*/\1/p" "$manifests/kube-apiserver.yaml" | tail -n 1; }
if [ -e "$manifests/kube-apiserver.yaml" ]; then
  host=$(own_flag advertise-address) port=$(own_flag secure-port)
  case $host in *:*) host="[$host]" ;; esac
  server=${host:+https://$host:${port:-6443}}
  own_api() {
    kubectl --cache-dir=/dev/null --kubeconfig {path.admin-kubeconfig} --server="$server" \
      --request-timeout 5s get --raw "$1" >/dev/null
  }
  own_api '/api/v1/secrets?limit=50' || {
    echo 'the API server cannot read Secrets'
    exit 1
  }
  # The API server recreates its own objects in an empty etcd, but not the installer's.
  if ! own_api /api/v1/namespaces/kube-system/configmaps/kubeadm-config; then
    ! grep -qs /configmaps/kube-system/kubeadm-config {path.etcd-data}/member/snap/db || {
      echo 'the API server does not serve the data in {path.etcd-data}'
      exit 1
    }
  fi
fi
