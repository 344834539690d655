{use:kube}
{use:kubelet-is-up}
[ ! -r {path.admin-kubeconfig} ] ||
  kube -n kube-system rollout status deployment coredns --timeout=3s >/dev/null || exit 1
dns=$(grep -A 1 '^clusterDNS:' {path.kubelet-config} | grep -Eo '[0-9a-f]+[.:][0-9a-f.:]+' | head -n 1)
domain=$(sed -n 's/^clusterDomain: *//p' {path.kubelet-config} | tr -d "\"'")
# Nodes often have no dig, so the system resolver gets a pod's settings in a private mount namespace.
# shellcheck disable=SC2016 # expanded by the inner shell
unshare -m --propagation private sh -c 'mount -t tmpfs tmpfs /mnt && echo "nameserver $1" >/mnt/resolv.conf &&
    mount --bind /mnt/resolv.conf /etc/resolv.conf && getent -s dns hosts "$2"' sh "$dns" \
  "kubernetes.default.svc.${domain:-cluster.local}." ||
  {
    echo "$dns does not resolve cluster names"
    exit 1
  }
