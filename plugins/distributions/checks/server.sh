data={path.data}
[ "$data" != /nowhere ] || na joins-nobody
# Do not match every variable ending in _URL: the file may also hold cloud URLs.
option v server NONE -s || setting v K3S_URL= "$ROOT/etc/systemd/system/{unit.kubelet}.service.env" ||
  setting v K3S_URL= "$ROOT/etc/default/{unit.kubelet}" || setting v RKE2_URL= "$ROOT/etc/default/{unit.kubelet}" ||
  setting v RKE2_URL= "$ROOT/etc/sysconfig/{unit.kubelet}" || na joins-nobody
v=${v#*://}
v=${v##*@}
v=${v%%/*}
case $v in '' | *[!]A-Za-z0-9.:[-]*) na no-plain-address ;; *:*[!0-9]* | *:*) ;; *) v=$v:443 ;; esac
{use:knock}
knock "$v"
name=${v%:*} address=
first() { address=${address:-$1}; }
[ "$state" = unresolved ] || ! operand "$name" || rows first "$(timeout 3 getent ahosts "$name")"
# A running server may be given a name that resolves to itself; it then responds.
recall own ip -o addr show
case $state:$own in closed:*" $address/"*) state=itself ;; esac
echo "server $v $state ${address:+at $address}"
grep -H -w -F -e "$name" "$ROOT/etc/hosts" | head -n 3
