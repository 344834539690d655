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
show "$ROOT/etc/hosts" "$ROOT/etc/resolv.conf" "$ROOT/run/systemd/resolve/resolv.conf" "$ROOT/etc/nsswitch.conf"
section lookups
[ -e "$ROOT/etc/hosts" ] || echo 'absent /etc/hosts'
found() { a="$a$1 "; }
lookup() {
  a=
  operand "$1" && rows found "$(getent hosts "$1" 2>/dev/null)"
  printf 'lookup %s = %s\n' "$1" "$a"
}
have getent || lookup() {
  a=
  operand "$1" && rows found "$(nslookup "$1" 2>/dev/null | sed -n '3,$s/^Address[^:]*: *//p')"
  printf 'lookup %s = %s\n' "$1" "$a"
}
server "$ROOT{path.kubelet-kubeconfig}"
s=${v%:*}
# Before any lookup: when this matters, lookups are slow.
while read -r address names; do
  case "$address $names " in '#'*) ;; *" ${s:-?} "*) echo "listed $s" ;; esac
done 2>/dev/null <"$ROOT/etc/hosts"
lookup localhost
read -r name <"$ROOT/proc/sys/kernel/hostname"
# A silent DNS server would use up the time limit: 10 s even for a name in /etc/hosts, since getent asks for IPv6 first.
export RES_OPTIONS="timeout:$PACE attempts:2"
lookup "$name"
a=${a%% *}
a=${a%\%*}
if [ -n "$a" ] && have ip; then
  recall own ip -o addr show
  case "$a $own" in 127.* | *" $a/"*) echo "own-name $a here" ;; *) echo "own-name $a elsewhere" ;; esac
fi
case "$s" in
*[a-zA-Z]*)
  # No answer is a failure here, and not only a warning, so a slow server gets longer.
  number PACE
  RES_OPTIONS="timeout:$((2 * PACE)) attempts:2"
  lookup "$s"
  echo "server-name $s"
  ;;
esac
