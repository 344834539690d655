# The container that wrote last is the one that runs or fails: an init container, or calico-node itself.
last=
for f in "$ROOT"/var/log/pods/kube-system_calico-node-*/*/*.log \
  "$ROOT"/var/log/pods/calico-system_calico-node-*/*/*.log; do
  # shellcheck disable=SC3013 # dash and BusyBox have -nt
  if [ -e "$f" ] && { [ -z "$last" ] || [ "$f" -nt "$last" ]; }; then last=$f; fi
done
[ -n "$last" ] || na no-calico-node
last=${last%/*}
pod=${last##*/pods/}
podlog "${pod%%_*}" 'calico-node-*' "${last##*/}" 300
