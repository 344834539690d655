systemctl is-active --quiet {unit.kubelet} || exit 1
! journalctl -q --no-pager --since -20s -u {unit.kubelet} -u containerd -u crio |
  grep -q -E 'failed to (setup|set up|create pod) network|cni plugin not initialized|cni config uninitialized|no network config found|NetworkPluginNotReady|NetworkReady=false' ||
  exit 1
# A quiet log confirms nothing. Not every node has a CRI client, so ask for the status with an empty gRPC message.
# In the response, the bytes 16 and 1 after a condition's name mean "status: true".
network_ready() {
  printf '\0\0\0\0\0' | curl -s --max-time 5 --noproxy '*' --http2-prior-knowledge --unix-socket "$socket" \
    -H 'content-type: application/grpc' --data-binary @- "http://localhost/runtime.$1.RuntimeService/Status" |
    tr '\020\001\000' '=1 ' | grep -q NetworkReady=1
}
# Another runtime may be installed beside the kubelet's, and connecting to its socket could start it.
socket=$(tr '\0' '\n' <"/proc/$(systemctl show -p MainPID --value {unit.kubelet})/cmdline" |
  cat - {path.kubelet}/instance-config.yaml {path.kubelet}/config.yaml 2>/dev/null |
  sed -n -E 's,^(--container-runtime-endpoint=|containerRuntimeEndpoint: *"?)(unix://)?(/[^" ]+).*,\3,p' | head -n 1)
[ -n "$socket" ] || socket={path.runtime-socket}
network_ready v1 || network_ready v1alpha2 || {
  echo 'the runtime does not report NetworkReady'
  exit 1
}
# Some sandboxes may be left over, or still being set up.
pods=$(ip netns list 2>/dev/null | awk '/^cni-/ { print $1 }')
for pod in $pods; do
  ! ip -n "$pod" -o addr show scope global | grep -q inet || exit 0
done
[ -z "$pods" ] || {
  echo 'no pod on this node has an IP address'
  exit 1
}
