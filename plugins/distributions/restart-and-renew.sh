{use:renewed}
# RKE2, and a server that waits for the others, would keep systemctl waiting for ever.
systemctl stop {unit.kubelet} && systemctl start --no-block {unit.kubelet} || exit 1
n=0
until systemctl is-active --quiet {unit.kubelet} || [ "$n" -ge 75 ]; do
    sleep 2
    number n
    n=$((n + 1))
done
renewed {path.data}/server/tls/serving-kube-apiserver.crt
