set -e
{use:absent-pairs}
{use:etcd-pair}
new=$(mktemp -d {path.kubernetes}/.gordian.XXXXXX)
trap 'rm -rf "$new"' EXIT
version=$(kubeadm version -o short)
for name in apiserver-etcd-client apiserver-kubelet-client front-proxy-client; do
  absent $name || continue
  rm -f "$pki/$name.crt" "$pki/$name.key"
  kubeadm init phase certs $name --kubernetes-version "$version"
done
member=$(sed -n 's/^ *- --name=//p' $m/etcd.yaml | head -n 1)
for name in server peer; do
  absent etcd/$name || continue
  etcd_pair $name "$member" "$version"
done
