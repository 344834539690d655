# The kubelet gives the old API server 30 s to stop, and is slow without the API. Only the new one can say what is wrong
# with an edit, so wait for it.
manifest="$ROOT{path.manifests}/kube-apiserver.yaml"
# The installation itself is not an edit.
[ -n "$(find "$manifest" -cmin -2 -cnewer "$ROOT{path.first-start}" 2>/dev/null)" ] || na no-recent-edit
# A changed pod gets a new log directory.
started() {
  for log in "$ROOT"/var/log/pods/kube-system_kube-apiserver-*/kube-apiserver/*.log; do
    [ ! -s "$log" ] || [ -z "$(find "${log%/*/*}" -prune -newermc "$manifest")" ] || return 0
  done
  return 1
}
waited=0
until started; do
  [ "$waited" -lt 50 ] || na not-started
  waited=$((waited + 1))
  sleep 1
done
sleep 1
! runs kube-apiserver || na running
podlog kube-system 'kube-apiserver-*' kube-apiserver 20
