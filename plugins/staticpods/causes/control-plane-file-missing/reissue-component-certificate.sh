set -e
{use:etcd-pair}
name={with.name}
version=$(kubeadm version -o short)
case $name in
etcd/*)
  new=$(mktemp -d {path.kubernetes}/.gordian.XXXXXX)
  trap 'rm -rf "$new"' EXIT
  etcd_pair "${name#etcd/}" "$(sed -n 's/^ *- --name=//p' {path.manifests}/etcd.yaml | head -n 1)" "$version"
  ;;
*)
  rm -f {path.pki}/"$name.crt" {path.pki}/"$name.key"
  kubeadm init phase certs "$name" --cert-dir {path.pki} --kubernetes-version "$version"
  ;;
esac
