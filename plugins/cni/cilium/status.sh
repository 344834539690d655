[ -S "$ROOT/run/cilium/cilium.sock" ] || na no-cilium-socket
# Both calls return cached results and send no packets.
section agent
curl -sS --noproxy '*' --max-time 3 -H 'brief: true' --unix-socket "$ROOT/run/cilium/cilium.sock" \
  http://localhost/v1/healthz 2>&1
section peers
curl -sS --noproxy '*' --max-time 3 --unix-socket "$ROOT/run/cilium/health.sock" http://localhost/v1beta/status 2>&1
:
