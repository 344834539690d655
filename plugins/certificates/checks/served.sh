{use:certificate-context}

certs "$ROOT{path.ca-cert}" "$ROOT{path.etcd-ca-cert}"
# Nothing is verified here, and loading the trusted CAs of the node costs five times as much as the rest.
number PACE
block() {
  case $ROW in
  *'BEGIN CERTIFICATE'*) o=$o$ROW$NL inside=1 ;;
  *'END CERTIFICATE'*) o=$o$ROW$NL inside= ;;
  *) o=$o${inside:+$ROW$NL} ;;
  esac
}
served() {
  name=$1 o='' inside=
  set -- s_client -connect "$2" ${3:+-cert "$3" -key "$4"} -showcerts
  if have timeout; then set -- timeout $((2 * PACE)) openssl "$@"; else set -- openssl "$@"; fi
  said=$(SSL_CERT_FILE=/dev/null "$@" </dev/null 2>/dev/null)
  code=$?
  [ "$code" != 124 ] || incomplete failed "openssl s_client ($name)"
  rows block "$said"
  [ -n "$o" ] && {
    section "served:$name"
    printf %s "$o"
  }
}
setting e --listen-peer-urls= "$ROOT{path.manifests}/etcd.yaml" ||
  setting e ETCD_LISTEN_PEER_URLS= "$ROOT{path.etcd-settings}"
e=${e%%,*}
e=${e#*://}
served 6443 127.0.0.1:6443
served 10250 127.0.0.1:10250
c="$ROOT{path.etcd-client-cert}" y="$ROOT{path.etcd-client-key}"
[ -r "$y" ] || { c="$ROOT{path.etcd-server-cert}" y="$ROOT{path.etcd-server-key}"; }
[ -r "$y" ] && served 2379 127.0.0.1:2379 "$c" "$y"
# 124: etcd hangs, and would on its other port too.
[ -r "$y" ] && [ -n "$e" ] && [ "$code" != 124 ] && served 2380 "$e" "$c" "$y"
:
