section layout
set -- "$ROOT"/var/log/pods/kube-system_kube-proxy-*
if [ -e "$1" ]; then echo 'pod present'; else echo 'pod absent'; fi
section healthz
curl -sS -k --noproxy '*' --connect-timeout 2 --max-time 5 -w '\n# http %{http_code}\n' \
  http://127.0.0.1:10256/healthz 2>&1
printf '# curl %s\n' "$?"
section mode
curl -sS -k --noproxy '*' --connect-timeout 2 --max-time 5 -w '\n# http %{http_code}\n' \
  http://127.0.0.1:10249/proxyMode 2>&1
section sync
# syncPeriod is at least minSyncPeriod, and /healthz fails only after twice the former, so it hides such a delay.
periods=$(awk '
  /^[a-z]/ { mode = $1 }
  $1 == "minSyncPeriod:" && $2 ~ /^"?[1-9][0-9]*(h|m([^s]|$))/ { print "slow", mode, $2 }' \
  "$ROOT{path.kubelet}/pods/${1##*_}/volumes/kubernetes.io~configmap/kube-proxy/config.conf" 2>/dev/null)
if [ -n "$periods" ]; then
  printf '%s\n' "$periods"
  curl -s --noproxy '*' --max-time 2 http://127.0.0.1:10249/metrics | awk '
    /^kubeproxy_sync_proxy_rules_(endpoint|service)_changes_pending/ && $NF > 0 { print "pending", $NF }'
fi
:
