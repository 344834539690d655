set -e
umask 077
pki={path.kubelet-pki}
new=$(mktemp -d {path.kubernetes}/.gordian.XXXXXX)
trap 'rm -rf "$new"' EXIT
kubeadm init phase kubeconfig kubelet --kubeconfig-dir "$new" --node-name {kubelet.own-name} \
  --apiserver-advertise-address {apiserver.flag-advertise-address} --kubernetes-version {apiserver.image-version}
for each in client-certificate-data client-key-data; do
  sed -n "s/^ *$each: //p" "$new/kubelet.conf" | base64 -d
done >"$new/kubelet-client.pem"
grep -q 'PRIVATE KEY' "$new/kubelet-client.pem"
file=$pki/kubelet-client-$(date +%Y-%m-%d-%H-%M-%S).pem
mkdir -p $pki && mv "$new/kubelet-client.pem" "$file"
ln -sfn "$file" $pki/kubelet-client-current.pem
