server() {
  setting v server: "$1"
  case $v in
  https://*)
    v=${v#*//}
    v=${v%%/*}
    v=${v##*@}
    ;;
  *) v= ;;
  esac
}
# In current versions of curl only the verbose output tells "no route" from "refused".
joined() {
  case $ROW in
  '* '*'No route to host'* | '* '*'is unreachable'* | 'curl: '* | [0-9][0-9][0-9]' '*) said=$said${said:+ }$ROW ;;
  esac
}
try() {
  if have curl; then
    o=$(curl -v -sS -g -k ${3:+--http1.1 --cert "$3" --key "$4"} --noproxy '*' --connect-timeout 2 --max-time 4 \
      -o /dev/null -w '%{http_code} %{time_connect}' "https://$2/" 2>&1)
    code=$?
    said=
    rows joined "$o"
    printf 'connect %s %s curl=%s %s\n' "$1" "$2" "$code" "$said"
  else
    o=$(openssl s_client -connect "$2" ${3:+-cert "$3" -key "$4"} </dev/null 2>&1 |
      grep -E -m 1 'CONNECTED|refused|timed out|unreachable|No route')
    printf 'connect %s %s openssl %s\n' "$1" "$2" "$o"
  fi
}
# Run sequentially while targets respond immediately, which avoids subshells. After a slow one, run the rest in
# parallel. Two addresses of one process both hang, so the first of each such pair runs in the background.
waited=
soon() {
  if [ -n "$waited" ]; then
    try "$@" &
    return
  fi
  clock
  before=$NOW
  try "$@"
  clock
  number before NOW
  [ $((NOW - before)) -lt 2 ] || waited=1
}
setting a --advertise-address= "$ROOT{path.manifests}/kube-apiserver.yaml"
setting e --advertise-client-urls= "$ROOT{path.manifests}/etcd.yaml" ||
  setting e ETCD_ADVERTISE_CLIENT_URLS= "$ROOT{path.etcd-settings}"
e=${e#*://}
e=${e%%[:,]*}
server "$ROOT{path.kubelet-kubeconfig}"
s=$v
[ -n "$s" ] || {
  server "$ROOT{path.config}"
  s=$v
}
server "$ROOT{path.admin-kubeconfig}"
d=$v
if [ -n "$a" ]; then
  try local 127.0.0.1:6443 &
  soon own "$a:6443"
  soon kubelet "$a:10250"
fi
# With a local load balancer, the node address is its outbound source address. No packet is sent.
h=${s%%:*}
[ "$h" != localhost ] || h=192.0.2.1
w='' way=
[ -n "$a" ] || ! operand "$h" || ! have ip || way=$(ip -4 route get "$h" 2>/dev/null)
case $way in
*' src '*)
  w=${way#* src }
  w=${w%%[!0-9.]*}
  ;;
esac
# A worker holding the API address connects to itself; a container or VM bridge reaches no other node.
case $way in
'local 127.'*) ;;
local* | *' dev br-'????????????' '* | *' dev docker'* | *' dev virbr'* | *' dev podman'*)
  printf 'way %s\n' "${way%% src *}"
  ;;
esac
if [ -n "$w" ]; then soon kubelet "$w:10250"; fi
if [ -z "$a" ] && have ip; then
  case ${s%:*} in
  '' | *[!0-9.]*) ;;
  *)
    [ -n "$w" ] || ip -4 route show table all match "${s%:*}" | sed 's/^/way /'
    ip -4 neigh show to "${s%:*}" nud permanent | sed 's/^/way /'
    ;;
  esac 2>/dev/null
fi
c="$ROOT{path.etcd-client-cert}" y="$ROOT{path.etcd-client-key}"
[ -r "$y" ] || { c="$ROOT{path.etcd-server-cert}" y="$ROOT{path.etcd-server-key}"; }
if [ -n "$e" ] && [ -r "$y" ]; then
  try etcd-client "$e:2379" "$c" "$y" &
  soon etcd-peer "$e:2380" "$c" "$y"
fi
if [ -n "$s" ] && [ "$s" != "$a:6443" ]; then soon server "$s"; fi
if [ -n "$d" ] && [ "$d" != "$s" ] && [ "$d" != "$a:6443" ]; then soon server "$d"; fi
wait
[ -n "$a$s$d$e" ] || na not-a-kubernetes-node
