section rules
k=0
rule() {
  k=$((k + 1))
  [ "$k" -gt 60 ] || printf 'rule %s\n' "$ROW"
}
have ip && rows rule "$(ip -4 rule show 2>/dev/null)"
[ "$k" -le 60 ] || incomplete limit 'ip rule'
section links
v=0
u=0
for d in "$ROOT"/sys/class/net/*; do
  n=${d##*/}
  case "$n" in
  veth*)
    v=$((v + 1))
    [ -e "$d/master" ] || u=$((u + 1))
    continue
    ;;
  cali* | lxc* | tap*) continue ;;
  esac
  { read -r f <"$d/flags"; } 2>/dev/null || continue
  number f
  if [ $((f % 2)) = 1 ]; then echo "link-up $n up"; else echo "link-up $n down"; fi
  [ -e "$d/device" ] || continue
  x=
  { read -r x <"$d/duplex"; } 2>/dev/null && echo "duplex $n $x"
  r=
  e=
  { read -r r <"$d/statistics/rx_packets" && read -r e <"$d/statistics/rx_errors"; } 2>/dev/null
  number r e
  [ "$r" -gt 100000 ] && echo "receive-errors $n $((e * 1000000 / r))"
done
echo "unbridged $u of $v"
[ -d "$ROOT/proc/net/bonding" ] &&
  cat "$ROOT"/proc/net/bonding/* 2>/dev/null |
  awk '/^Slave Interface:/ {s = $3} /^MII Status:/ && s != "" {print "bond-member", s, $3; s = ""}'
x='' off=0 settings=
note() {
  value=${ROW##*:}
  n=${ROW%/*}
  n=${n##*/}
  case $n/${ROW##*/} in
  */gc_thresh3:*) x=$value ;;
  */ip_local_port_range:*) settings="${settings}local-ports ${value%%[[:blank:]]*}$NL" ;;
  */ip_local_reserved_ports:*) settings="${settings}reserved-ports $value$NL" ;;
  cni0/*:0 | cbr0/*:0 | kube-bridge/*:0 | flannel.*:0 | vxlan.calico/*:0 | tunl0/*:0 | cilium_*:0 | \
    cali*:0 | lxc*:0 | weave/*:0)
    off=$((off + 1))
    [ "$off" -gt 20 ] || settings="${settings}forwarding-off $n 0$NL"
    ;;
  esac
}
rows note "$(cd "$ROOT/proc/sys/net/ipv4" 2>/dev/null &&
  grep -s -H . neigh/default/gc_thresh3 conf/*/forwarding ./ip_local_port_range ./ip_local_reserved_ports)"
section neighbors
if have ip; then
  count() { n=$((n + 1)); }
  n=0
  rows count "$(ip -4 neigh show 2>/dev/null)"
  echo "neighbor-count $n"
  number n x
  [ "$x" -gt 0 ] && echo "neighbors-percent $((n * 100 / x))"
  for d in flannel.1 vxlan.calico; do
    [ -e "$ROOT/sys/class/net/$d" ] || continue
    [ "$(ip -4 route show dev "$d" 2>/dev/null | grep -c ' via ')" -gt 0 ] || continue
    [ "$(ip -4 neigh show dev "$d" 2>/dev/null | grep -c PERMANENT)" -gt 0 ] && echo "overlay-neighbors $d some" ||
      echo "overlay-neighbors $d none"
    have bridge || continue
    [ "$(bridge fdb show dev "$d" 2>/dev/null | grep -c ' dst ')" -gt 0 ] && echo "overlay-forwarding $d some" ||
      echo "overlay-forwarding $d none"
  done
fi
section settings
printf %s "$settings"
section ipvs
if [ -r "$ROOT/proc/net/ip_vs" ]; then
  echo "ipvs-services $(grep -c -E '^(TCP|UDP|SCTP|FWM)' "$ROOT/proc/net/ip_vs")"
else
  echo 'ipvs-services 0'
fi
[ -e "$ROOT/sys/class/net/kube-ipvs0" ] && echo 'ipvs-link present' || echo 'ipvs-link absent'
# Settings persisted since the kubelet's first start.
for f in "$ROOT"/etc/sysctl.d/*.conf; do
  # shellcheck disable=SC3013 # in POSIX since 2024, and in every shell long before
  if [ -e "$ROOT{path.first-start}" ] && [ "$f" -nt "$ROOT{path.first-start}" ]; then show "$f"; fi
done
