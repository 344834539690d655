show "$ROOT"/run/flannel/subnet.env "$ROOT"/var/lib/calico/nodename
section present
for f in /run/flannel/subnet.env /var/lib/calico/nodename /var/run/calico /run/cilium/cilium.sock /var/run/cilium \
  {path.cni-config}/calico-kubeconfig /etc/cni/multus /run/xtables.lock; do
  [ -e "$ROOT$f" ] && echo "present $f"
done
n=0 tasks=$ROOT{path.runtime-state}/io.containerd.runtime.v2.task/k8s.io
ns=0
for f in "$ROOT"/run/netns/*; do [ -e "$f" ] && ns=$((ns + 1)); done
for d in "$ROOT"/var/lib/cni/networks/*/; do
  [ -d "$d" ] || continue
  n=0
  for f in "$d"*; do n=$((n + 1)); done
  echo "leases $n ${d#"$ROOT"}"
  n=0
  gone=0
  for f in "$d"*; do
    case ${f##*/} in [0-9]*.* | *:*) n=$((n + 1)) ;; *) continue ;; esac
    [ -d "$tasks" ] || continue
    id=
    { read -r id <"$f"; } 2>/dev/null
    id=${id%%[[:cntrl:]]*}
    [ -n "$id" ] && [ ! -d "$tasks/$id" ] && gone=$((gone + 1))
  done
  if [ -d "$tasks" ]; then
    echo "leaked $gone ${d#"$ROOT"}"
  else
    [ "$ns" -gt 0 ] && {
      number n
      [ "$n" -gt "$ns" ] && n=$((n - ns)) || n=0
      echo "leaked $n ${d#"$ROOT"}"
    }
  fi
done
# The runtime caches the arguments of each CNI call. Only sandboxes that still run count.
for f in "$ROOT"/var/lib/cni/results/*-eth0; do
  id=${f%-eth0}
  [ -d "$tasks/${id##*-}" ] || continue
  call=
  { read -r call <"$f"; } 2>/dev/null
  case $call in
  *'"portMappings":[{"HostPort":'*)
    call=${call#*'"portMappings":[{"HostPort":'}
    echo "host-port ${call%%[!0-9]*}"
    ;;
  esac
done
for p in tigera-operator_ calico-system_calico-node- calico-system_calico-typha- kube-system_calico-node- \
  kube-flannel_kube-flannel- kube-system_kube-flannel- kube-system_cilium- kube-system_weave-net- \
  kube-system_kube-router- kube-system_antrea-; do
  for f in "$ROOT"/var/log/pods/$p*/; do
    [ -d "$f" ] && {
      echo "agent $p"
      break
    }
  done
done
for i in cni0 flannel.1 cali0 vxlan.calico tunl0 cilium_host cilium_vxlan weave kube-bridge antrea-gw0; do
  [ -e "$ROOT/sys/class/net/$i" ] && echo "link $i"
done
way() {
  [ "$1" = default ] && [ -z "$u" ] && case $ROW in
  *' dev '*)
    u=${ROW##* dev }
    u=${u%% *}
    ;;
  esac
}
for l in flannel.1 vxlan.calico tunl0; do
  { read -r m <"$ROOT/sys/class/net/$l/mtu"; } 2>/dev/null || continue
  i=$(ip -d -o link show dev "$l" 2>/dev/null)
  o=50
  u=
  case $i in
  *' vxlan '*' dev '*)
    u=${i##* dev }
    u=${u%% *}
    ;;
  esac
  a=
  case $i in
  *' vxlan '*' local '*)
    a=${i##* local }
    a=${a%% *}
    ;;
  esac
  [ -n "$a" ] && echo "overlay-local $l $a"
  if [ "$l" = tunl0 ]; then
    case $i in *'<NOARP,UP'*) ;; *) continue ;; esac
    o=20
    u=
    rows way "$(ip -4 route show 2>/dev/null)"
  fi
  { read -r b <"$ROOT/sys/class/net/$u/mtu"; } 2>/dev/null || continue
  number m b
  x=$((m + o - b))
  if [ "$x" -gt 0 ]; then echo "overlay-excess $l $x"; else echo "overlay-fits $l"; fi
done
{use:kubelet-flags}
words "$ROOT{path.kubelet-flags}" "$ROOT/etc/default/kubelet" "$ROOT/etc/sysconfig/kubelet"
flag node-ip
a=${v%%,*}
[ -n "$a" ] || setting a --advertise-address= "$ROOT{path.manifests}/kube-apiserver.yaml"
[ -n "$a" ] && echo "node-address $a"
c=
for f in "$ROOT"{path.cni-config}/*.conf*; do
  case $f in
  *.conf | *.conflist)
    c=$f
    break
    ;;
  esac
done
field() {
  v=${ROW#*:}
  v=${v##*[\"[:space:]]}
  case $ROW in ?bridge*) b=$v ;; ?subnet*) s=$v ;; ?mtu*) m=$v ;; *) g=$v ;; esac
}
address() { [ "$2 $3" = "$b inet" ] && has="$has${4%%/*} "; }
if [ -n "$c" ] && have ip; then
  b='' s='' m='' g=
  rows field "$(grep -o -E '"(bridge|subnet|mtu|gateway)"[[:space:]]*:[[:space:]]*"?[^",}[:space:]]*' "$c" 2>/dev/null)"
  case "$b:$s" in
  # The plugin gives the bridge an address only if it is the gateway. Any other is the node's own.
  ?*:*.*.*.*/*) if [ -z "$g" ] && grep -qE '"is(Default)?Gateway"[[:space:]]*:[[:space:]]*true' "$c"; then
    n=${s%/*} l=${n##*.}
    number l
    want=${n%.*}.$((l + 1))
    has=
    recall own ip -o addr show
    rows address "$own"
    case " $has" in *" $want "*) echo "bridge-address $b right" ;; *[0-9]*) echo "bridge-address $b other $has" ;; esac
  fi ;;
  esac
  u='' x=
  [ -z "$m" ] || rows way "$(ip -4 route show 2>/dev/null)"
  { read -r x <"$ROOT/sys/class/net/$u/mtu"; } 2>/dev/null
  number m && number x && case "$m" in 0) ;; *) [ "$m" -le "$x" ] || echo "overlay-excess ${b:-pods} $((m - x))" ;; esac
fi
true
