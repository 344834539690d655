{use:renewed}
# RKE2, or a server waiting for its peers, would block systemctl forever.
systemctl stop {unit.kubelet} && systemctl start --no-block {unit.kubelet} || exit 1
n=0
until systemctl is-active --quiet {unit.kubelet} || [ "$n" -ge 75 ]; do
  sleep 2
  number n
  n=$((n + 1))
done
renewed {path.data}/server/tls/serving-kube-apiserver.crt
