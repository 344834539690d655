{use:certificate-context}

setting r --service-cluster-ip-range= "$ROOT{path.manifests}/kube-apiserver.yaml"
r=${r%%,*}
b=${r%/*} l=${b##*.}
number l
case "$r" in
*.*.*.*/*) echo "wanted-name {path.apiserver-cert} service-address ${b%.*}.$((l + 1))" ;;
*::/*) echo "wanted-name {path.apiserver-cert} service-address ${b}1" ;;
esac
setting r --initial-advertise-peer-urls= "$ROOT{path.manifests}/etcd.yaml" ||
  setting r ETCD_INITIAL_ADVERTISE_PEER_URLS= "$ROOT{path.etcd-settings}"
r=${r#*://}
r=${r%%:*}
case $r in '' | *[!0-9.]*) ;; *) echo "wanted-name {path.etcd-peer-cert} etcd-peer-address $r" ;; esac
echo 'wanted-name {path.etcd-server-cert} etcd-loopback 127.0.0.1'
# A copy, such as apiserver-old.crt, is not in use unless a manifest or configuration file names it.
# Distributions that embed the kubelet name their certificates in no file.
service={unit.kubelet}
is_in_use() {
  case $1 in ca.crt | apiserver.crt | front-proxy-ca.crt | *-client.crt) return 0 ;; esac
  [ "$service" = kubelet ] && [ -r "$ROOT{path.manifests}/kube-apiserver.yaml" ] || return 0
  grep -qsF -e "$1" "$ROOT"{path.manifests}/../*.* "$ROOT"{path.manifests}/../*/*.y*ml "$ROOT{path.kubelet-config}"
}
set --
for f in "$ROOT"{path.pki}/*.crt; do ! is_in_use "${f##*/}" || set -- "$@" "$f"; done
certs "$@" "$ROOT"{path.etcd-pki}/*.crt "$ROOT"{path.etcd-pki}/*.pem \
  "$ROOT"{path.kubelet-pki}/*.crt "$ROOT"{path.kubelet-client-cert} "$ROOT"{path.kubelet-pki}/kubelet-server-current.pem
if have openssl; then
  section public-keys
  public() {
    h=$(openssl pkey "$@" -in "$f" -pubout 2>/dev/null </dev/null) && [ -n "$h" ] &&
      printf 'public %s follows\n%s\n' "${f#"$ROOT"}" "$h"
  }
  # Assume a key written with its certificate matches while all components run: none starts with a mismatched pair.
  times=
  runs kube-apiserver && runs kube-controller-manager && runs etcd && pids kubelet &&
    times=$NL$(stat -c '%n %Z' "$ROOT"{path.pki}/*.* "$ROOT"{path.etcd-pki}/*.* \
      "$ROOT"{path.kubelet-pki}/kubelet.* 2>/dev/null)
  written() {
    case $times in
    *"$NL$1 "*)
      t=${times#*"$NL$1 "}
      t=${t%%"$NL"*}
      ;;
    *) t= ;;
    esac
    number t
  }
  paired() { written "$f" && k=$t && number k && written "${f%.key}.crt" && [ $(((k - t) * (k - t))) -le 1 ]; }
  for f in "$ROOT"{path.pki}/*.key "$ROOT"{path.etcd-pki}/*.key "$ROOT"{path.etcd-pki}/*-key.pem \
    "$ROOT"{path.kubelet-pki}/kubelet.key "$ROOT"{path.kubelet-client-cert}; do
    [ -r "$f" ] || continue
    if paired; then echo "paired ${f#"$ROOT"} written with its certificate"; else public; fi
  done
  f="$ROOT{path.service-account-public}"
  [ -r "$f" ] && public -pubin
  # Readable evidence, which a PEM block is not. One process is enough on a healthy node.
  expired() { [ -r "$1" ] && ! end=$(openssl x509 -in "$1" -noout -enddate -checkend 0 2>/dev/null) && [ -n "$end" ]; }
  if [ -z "$times" ] || expired "$ROOT{path.apiserver-cert}"; then
    section expired
    for f in "$ROOT{path.apiserver-cert}" "$ROOT{path.apiserver-etcd-client-cert}" "$ROOT"{path.etcd-server-cert} \
      "$ROOT"{path.etcd-peer-cert}; do
      ! expired "$f" || echo "expired ${f#"$ROOT"} ${end%%"$NL"*}"
    done
  fi
fi
:
