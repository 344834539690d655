server() { sed -n 's#^ *server: *"\{0,1\}https://\([^"/]*\).*#\1#p' "$1" 2>/dev/null | sed 's/.*@//;q'; }
try() {
  if have curl; then
    o=$(curl -sS -k ${3:+--http1.1 --cert "$3" --key "$4"} --noproxy '*' --connect-timeout 2 --max-time 4 -o /dev/null -w '%{http_code} %{time_connect}' "https://$2/" 2>&1); c=$?
    o=$(printf %s "$o" | tr '\n' ' ')
    printf 'connect %s %s curl=%s %s\n' "$1" "$2" "$c" "$o"
  else
    o=$(openssl s_client -connect "$2" ${3:+-cert "$3" -key "$4"} </dev/null 2>&1 | grep -E -m 1 'CONNECTED|refused|timed out|unreachable|No route')
    printf 'connect %s %s openssl %s\n' "$1" "$2" "$o"
  fi
}
a=$(sed -n 's/^ *- --advertise-address=//p' "$ROOT{path.manifests}/kube-apiserver.yaml" 2>/dev/null | head -n 1)
e=$(sed -n 's#^ *- --advertise-client-urls=https\{0,1\}://\([^:,]*\):.*#\1#p' "$ROOT{path.manifests}/etcd.yaml" 2>/dev/null | head -n 1)
s=$(server "$ROOT{path.kubelet-kubeconfig}"); d=$(server "$ROOT{path.admin-kubeconfig}")
if [ -n "$a" ]; then try local 127.0.0.1:6443 & try own "$a:6443" & try kubelet "$a:10250" & fi
w=; [ -n "$a" ] || [ -z "$s" ] || ! have ip || w=$(ip -4 route get "${s%%:*}" 2>/dev/null | sed -n 's/.* src \([0-9.]*\).*/\1/p' | head -n 1)
[ -z "$w" ] || try kubelet "$w:10250" &
if [ -z "$a" ] && have ip; then
  case ${s%:*} in '' | *[!0-9.]*) ;; *)
    [ -n "$w" ] || ip -4 route show table all match "${s%:*}" | sed 's/^/way /'
    ip -4 neigh show to "${s%:*}" nud permanent | sed 's/^/way /' ;;
  esac 2>/dev/null
fi
c="$ROOT{path.etcd-client-cert}" y="$ROOT{path.etcd-client-key}"
[ -r "$y" ] || { c="$ROOT{path.etcd-server-cert}" y="$ROOT{path.etcd-server-key}"; }
if [ -n "$e" ] && [ -r "$y" ]; then try etcd-client "$e:2379" "$c" "$y" & try etcd-peer "$e:2380" "$c" "$y" & fi
[ -n "$s" ] && [ "$s" != "$a:6443" ] && try server "$s" &
[ -n "$d" ] && [ "$d" != "$s" ] && [ "$d" != "$a:6443" ] && try server "$d" &
wait
[ -n "$a$s$d$e" ] || na not-a-kubernetes-node
