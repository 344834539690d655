m="$ROOT{path.manifests}/kube-apiserver.yaml"
[ -e "$m" ] || [ -e "$ROOT{path.apiserver-cert}" ] || na no-apiserver
setting p --secure-port= "$m"
setting a --bind-address= "$m"
c="$ROOT{path.apiserver-kubelet-client-cert}"
c=${c%.crt}
[ -n "$p" ] || p={port.api}
case "$a" in '' | 0.0.0.0 | ::) a=127.0.0.1 ;; esac
ask() {
  o=$(curl -sS -g -k --noproxy '*' --connect-timeout 2 --max-time 4 \
    -w '\n# http %{http_code} in %{time_total} s\n' "https://$a:$p/$1" 2>&1)
  r=$?
  refused=
  case "$o" in *'# http 403'*) refused='# forbidden without a certificate' ;; esac
  case "$o" in
  *'# http 401'* | *'# http 403'*)
    [ -r "$c.crt" ] &&
      o=$(curl -sS -g -k --noproxy '*' --connect-timeout 2 --max-time 4 --cert "$c.crt" --key "$c.key" \
        -w '\n# http %{http_code} in %{time_total} s\n' "https://$a:$p/$1" 2>&1)
    r=$?
    ;;
  esac
  section "${1%%[?]*}"
  printf '%s\n# curl %s\n' "$o" "$r"
  [ -z "$refused" ] || echo "$refused"
  return "$r"
}
ask 'livez?verbose'
case $? in
7 | 28) ;;
*)
  ask 'readyz?verbose'
  ask version
  ;;
esac
:
