[ -z "$ROOT" ] || na recorded-node
{use:kubelet-flags}
running=$(uname -n)
saved=''
words {path.kubelet-flags}
if pids kubelet; then for pid in $PIDS; do arguments "$pid"; done; fi
flag hostname-override
echo "node-name ${v:-$running}" | tr '[:upper:]' '[:lower:]'
[ -n "$v" ] || saved=$(awk '/^[^#]/ { print $1; exit }' "$ROOT/etc/hostname" 2>/dev/null)
case $saved in '' | localhost* | "$running") ;; *) echo "next-hostname $saved" ;; esac
# kube-vip and keepalived add their own addresses.
is_saved() {
  grep -rqswE --exclude='*.bak' --exclude='*~' "^[^#]*\\b$1" /etc/wireguard /etc/netplan /etc/network /etc/systemd \
    /etc/NetworkManager /etc/sysconfig /etc/keepalived /etc/rc.local /etc/dhcpcd.conf {path.manifests}/kube-vip*
}
address_row() {
  address=${4%/*}
  grep -qswF "$address" {path.manifests}/* {path.kubelet-kubeconfig} {path.kubelet-flags} /etc/default/kubelet \
    /etc/sysconfig/kubelet /etc/hosts || return 0
  case $ROW in
  *' dynamic '*) echo "dhcp-address $address ($2)" ;;
  *' secondary '*) is_saved "$address" || runs kube-vip || runs pacemakerd || echo "unsaved-address $address ($2)" ;;
  *) is_saved "$address" || echo "unlisted-address $address ($2)" ;;
  esac
}
addresses=$(ip -o address show scope global) || exit
rows address_row "$(printf '%s\n' "$addresses" | grep -v ' kube-ipvs0 ')"
echo 'done'
