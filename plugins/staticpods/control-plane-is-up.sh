# Any process can use this name, so require the static pod's cgroup.
runs() {
  for p in $(pgrep -f "^([^ ]*/)?$1 "); do ! grep -qs 'pod[0-9a-f]\{32\}' "/proc/$p/cgroup" || return 0; done
  return 1
}
for each in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  [ ! -e {path.manifests}/$each.yaml ] || runs $each || {
    echo "$each is not running"
    exit 1
  }
done
[ ! -e {path.manifests}/kube-apiserver.yaml ] || ! command -v curl >/dev/null ||
  curl -sf --max-time 5 --noproxy '*' --resolve kubernetes:6443:127.0.0.1 --cacert {path.ca-cert} \
    https://kubernetes:6443/livez >/dev/null || exit 1
