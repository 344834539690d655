set -e
m={path.manifests}/kube-apiserver.yaml pki={path.pki}
flag() { sed -n "s/^ *- --$1=//p" $m | head -n 1; }
old=$(openssl x509 -in $pki/apiserver.crt -noout -text |
  sed -n '/Subject Alternative Name/{n;s/IP Address:/ /g;s/DNS:/ /g;p;}' | tr -d ' ')
new=$(mktemp -d {path.kubernetes}/.gordian.XXXXXX)
trap 'rm -rf "$new"' EXIT
cp -p $pki/ca.crt $pki/ca.key "$new/"
version=$(sed -n 's/^ *image: .*kube-apiserver:\(v[0-9.]*\).*/\1/p' $m | head -n 1)
kubeadm init phase certs apiserver --cert-dir "$new" --kubernetes-version "$version" \
  --service-cidr "$(flag service-cluster-ip-range)" --apiserver-advertise-address "$(flag advertise-address)" \
  --apiserver-cert-extra-sans "$old$(printf ',%s' {with.names})"
mv "$new/apiserver.crt" $pki/apiserver.crt
mv "$new/apiserver.key" $pki/apiserver.key
