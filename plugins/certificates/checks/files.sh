{use:certificate-context}

r=$(sed -n 's/^ *- --service-cluster-ip-range=\([^,]*\).*/\1/p' "$ROOT{path.manifests}/kube-apiserver.yaml" 2>/dev/null | head -n 1)
b=${r%/*} l=${b##*.}; number l
case "$r" in
  *.*.*.*/*) echo "wanted-name {path.apiserver-cert} service-address ${b%.*}.$((l + 1))" ;;
  *::/*) echo "wanted-name {path.apiserver-cert} service-address ${b}1" ;;
esac
sed -n 's#^ *- --initial-advertise-peer-urls=https\{0,1\}://\([0-9.]*\):.*#wanted-name {path.etcd-peer-cert} etcd-peer-address \1#p' "$ROOT{path.manifests}/etcd.yaml" 2>/dev/null
echo 'wanted-name {path.etcd-server-cert} etcd-loopback 127.0.0.1'
certs "$ROOT"{path.pki}/*.crt "$ROOT"{path.etcd-pki}/*.crt "$ROOT"{path.etcd-pki}/*.pem \
  "$ROOT"{path.kubelet-pki}/kubelet.crt "$ROOT"{path.kubelet-client-cert} "$ROOT"{path.kubelet-pki}/kubelet-server-current.pem
if have openssl && have sha256sum; then
section public-keys
hash() { h=$(openssl pkey "$@" -pubout -outform DER 2>/dev/null </dev/null | sha256sum); h=${h%% *}; }
empty=$(sha256sum </dev/null)
for f in "$ROOT"{path.pki}/*.key "$ROOT"{path.etcd-pki}/*.key "$ROOT"{path.etcd-pki}/*-key.pem "$ROOT"{path.kubelet-pki}/kubelet.key "$ROOT"{path.kubelet-client-cert}; do
  [ -r "$f" ] || continue
  hash -in "$f"; [ "$h" = "${empty%% *}" ] || printf 'public %s %s\n' "${f#"$ROOT"}" "$h"
done
f="$ROOT{path.service-account-public}"
[ -r "$f" ] && hash -pubin -in "$f" && printf 'public {path.service-account-public} %s\n' "$h"
fi
:
