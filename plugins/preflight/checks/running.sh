# It also verifies a rollback, where the helpers of probes are not defined.
# ask SERVER PATH [CERTIFICATE KEY]
if command -v curl >/dev/null; then
  ask() { curl -qsfgk --noproxy '*' --max-time 4 ${3:+--cert "$3" --key "$4"} "$1$2" 2>/dev/null; }
else
  # Without any credentials, kubectl would prompt for them. The servers ignore these.
  ask() {
    HOME=/nonexistent NO_PROXY='*' kubectl --cache-dir=/dev/null --request-timeout 4s --insecure-skip-tls-verify \
      --server "$1" --username none --password none ${3:+--client-certificate "$3" --client-key "$4"} \
      get --raw "$2" 2>/dev/null
  }
fi
value() { sed -n "s/^[ \"'-]*$1=//p" "$2" 2>/dev/null | tr -d "\"'" | cut -d , -f 1 | tail -n 1; }
for unit in containerd crio docker haproxy keepalived; do
  ! systemctl -q is-active "$unit" 2>/dev/null || echo "up $unit"
done
# A kubelet in a restart loop is active for a few seconds at a time.
is_settled() {
  systemctl show -p ActiveState,ActiveEnterTimestampMonotonic {unit.kubelet} 2>/dev/null | awk -F '[= ]' '
    NR == FNR { uptime = $1 } $1 == "ActiveState" { state = $2 } $1 ~ /Monotonic/ { since = $2 / 1000000 }
    END { exit !(state == "active" && uptime - since > 30) }' /proc/uptime -
}
# A kubelet outlives its runtime, but cannot start without one, so no rollback could bring it back.
can_restart() {
  unit={unit.kubelet}
  [ "$unit" != kubelet ] || ! command -v ctr >/dev/null || systemctl -q is-active crio cri-docker ||
    timeout 5 ctr --connect-timeout 2s plugins ls 2>/dev/null | grep -qE 'grpc\.v1 +cri .* ok'
}
if { ask http://127.0.0.1:10248 /healthz >/dev/null || is_settled; } && can_restart; then echo 'up kubelet'; fi

# Any process can use the name, so require the cgroup of a static pod or of the service.
for pid in $(pgrep -x etcd); do
  ! grep -qsE 'pod[0-9a-f]{32}|/etcd\.service' "/proc/$pid/cgroup" || {
    echo 'up etcd'
    break
  }
done
url=$(value listen-metrics-urls {path.manifests}/etcd.yaml)
# shellcheck disable=SC2043 # these paths can be globs
{
  for cert in {path.etcd-client-cert}; do :; done
  for key in {path.etcd-client-key}; do :; done
}
{ ask "${url:-http://127.0.0.1:2381}" /metrics || ask https://127.0.0.1:2379 /metrics "$cert" "$key"; } |
  sed -n 's/^etcd_server_has_leader 1$/up etcd quorum/p'

address=$(value bind-address {path.manifests}/kube-apiserver.yaml) \
port=$(value secure-port {path.manifests}/kube-apiserver.yaml)
case $address in '' | 0.0.0.0 | ::) address=127.0.0.1 ;; *:*) address="[$address]" ;; esac
url=https://$address:${port:-{port.api}}
# Without an API server, the other two do not get through a restart.
if ask "$url" /readyz >/dev/null ||
  ask "$url" /readyz {path.apiserver-kubelet-client-cert} {path.apiserver-kubelet-client-key} >/dev/null; then
  echo 'up kube-apiserver'
  ! ask https://127.0.0.1:10257 /healthz >/dev/null || echo 'up kube-controller-manager'
  ! ask https://127.0.0.1:10259 /healthz >/dev/null || echo 'up kube-scheduler'
fi
if ! command -v curl >/dev/null && ! command -v kubectl >/dev/null; then
  for file in {path.etcd-data}/member {path.apiserver-cert}; do [ ! -e "$file" ] || echo "no-client $file"; done
fi
echo 'done'
