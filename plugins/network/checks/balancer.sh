m="$ROOT{path.manifests}"
h="$ROOT/etc/haproxy/haproxy.cfg"
v="$ROOT/etc/keepalived/keepalived.conf"
found=
for f in "$m"/kube-vip*.yaml "$m"/haproxy*.yaml "$m"/keepalived*.yaml "$h" "$v"; do [ -r "$f" ] && found=1; done
[ -n "$found" ] || na no-balancer
a=
have ip && recall a ip -o addr show
here() { case "$a" in '') where=unknown ;; *" $1/"*) where=here ;; *) where=elsewhere ;; esac }
section units
property() { case $1 in ActiveState=*) active=${1#*=} ;; UnitFileState=*) enabled=${1#*=} ;; esac }
for u in haproxy keepalived; do
  [ -d "$ROOT/etc/$u" ] && have systemctl || continue
  active='' enabled=
  rows property "$(systemctl show "$u.service" -p ActiveState,UnitFileState 2>/dev/null)"
  echo "balancer-unit $u $active $enabled"
done
section haproxy
n=0
for f in "$h" "$ROOT"/etc/haproxy/conf.d/*.cfg; do
  [ -r "$f" ] || continue
  while read -r w x _; do
    case $w in
    server | server-template) n=$((n + 1)) ;;
    bind)
      echo "balancer-bind $x"
      case $x in
      [1-9]*.*:*)
        here "${x%:*}"
        echo "balancer-bind-address ${x%:*} $where"
        ;;
      esac
      ;;
    esac
  done <"$f"
done
echo "balancer-servers $n"
section addresses
tell() {
  case $1 in
  vip)
    here "$2"
    echo "vip $2 $where"
    # Without "via", the interface is in the subnet of the address.
    [ "$where" != elsewhere ] || ! operand "$2" ||
      ip -o route get "$2" 2>/dev/null | sed -n 's/^[^ ]* dev \([^ ]*\) .*/vip-subnet-interface \1/p'
    ;;
  vip-interface)
    [ -e "$ROOT/sys/class/net/$2" ] && echo "vip-interface $2 present" || echo "vip-interface $2 missing"
    ;;
  esac
}
[ ! -r "$v" ] || rows tell "$(awk '
  $1 == "interface" && !told[$2]++ {print "vip-interface", $2}
  /virtual_ipaddress[ \t]*\{/ {on = 1; next}
  /\}/ {on = 0}
  on && $1 ~ /^[0-9]/ {split($1, p, "/"); if (!told[p[1]]++) print "vip", p[1]}' "$v")"
for f in "$m"/kube-vip*.yaml "$m"/keepalived*.yaml; do [ ! -r "$f" ] || echo "vip-pod ${f##*/}"; done
set -- "$m"/kube-vip*.yaml
[ ! -r "$1" ] || rows tell "$(awk '
  /name: *(vip_interface|address)[ \t]*$/ {
    n = ($NF == "address") ? "vip" : "vip-interface"
    getline
    gsub(/"/, "")
    if ($1 == "value:") print n, $2
  }' "$@")"
section settings
x=
read -r x 2>/dev/null <"$ROOT/proc/sys/net/ipv4/ip_nonlocal_bind"
echo "nonlocal-bind $x"
