no_pod() { case $2 in cali* | veth* | lxc*) ;; *) printf '%s\n' "$ROW" ;; esac }
to_no_pod() { case $ROW in *' dev cali'* | *' dev veth'* | *' dev lxc'*) ;; *) printf '%s\n' "$ROW" ;; esac }
if have ip; then
  section addresses
  recall own ip -o addr show
  rows no_pod "$own"
  section links
  rows no_pod "$(ip -o link show 2>/dev/null)"
  section routes
  rows to_no_pod "$(ip -4 route show 2>/dev/null)"
  ip -6 route show default 2>/dev/null
else
  section addresses
  ifconfig -a 2>/dev/null || show "$ROOT/proc/net/fib_trie"
  show "$ROOT/proc/net/route"
fi
section kernel
c='' x=
tell() {
  f=${ROW%:*} v=${ROW##*:}
  n=${f%/*}
  n=${n##*/}
  case $n:${f##*/} in
  cali* | veth* | lxc*) ;;
  *:rp_filter) printf 'net.ipv4.conf.%s.rp_filter = %s\n' "$n" "$v" ;;
  *_count)
    c=$v
    printf 'net.netfilter.nf_conntrack_count = %s\n' "$v"
    ;;
  *_max)
    x=$v
    printf 'net.netfilter.nf_conntrack_max = %s\n' "$v"
    ;;
  esac
}
rows tell "$(grep -s -H . "$ROOT"/proc/sys/net/ipv4/conf/*/rp_filter "$ROOT/proc/sys/net/netfilter/nf_conntrack_count" \
  "$ROOT/proc/sys/net/netfilter/nf_conntrack_max")"
number c x
[ "$x" -gt 0 ] && printf 'conntrack-percent %s\n' "$((c * 100 / x))"
section advertised
setting a --advertise-address= "$ROOT{path.manifests}/kube-apiserver.yaml"
if [ -n "$a" ] && have ip; then
  case $own in
  *" $a/"*) echo "advertises $a here" ;;
  *)
    echo "advertises $a missing"
    # The node's address in the same subnet has replaced it. One that only has a route there is a guess.
    case $a in *[!0-9.]*) exit 0 ;; esac
    ip -4 -o route get "$a" 2>/dev/null |
      sed -n "s/.* via .* src \([0-9.]*\).*/moved $a=\1 routed/p; s/.* src \([0-9.]*\).*/moved $a=\1 same-subnet/p"
    ;;
  esac
fi
