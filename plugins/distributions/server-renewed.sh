{use:renewed}
renewed {path.data}/server/tls/serving-kube-apiserver.crt || exit 1
# The first of several servers to get new certificates has no peer for a quorum: it must keep them.
if [ "$(systemctl is-active {unit.kubelet})" = activating ]; then
  curl -s --noproxy '*' --max-time 3 http://127.0.0.1:2381/metrics | grep -q '^etcd_server_has_leader 0'
  exit
fi
systemctl is-active --quiet {unit.kubelet} || exit 1
command -v openssl >/dev/null || exit 0
timeout 5 openssl s_client -connect 127.0.0.1:{port.api} </dev/null 2>/dev/null |
  openssl x509 -noout -checkend 1814400 >/dev/null
