# Lists everything of a kind that exists now, and drops what the system, Kubernetes or a CNI plugin creates.
# Each row is a pattern for is_configured, followed by the description.
managed='cali|tunl|vxlan|flannel|cilium|lxc|cni|kube|KUBE|CNI|FLANNEL|tailscale|wireguard|wg-v6|eni|antrea|ANTREA|ovn|weave|docker|br-(int|ex|[0-9a-f]+)$|virbr|lxd|nodelocaldns|bpf|f2b|crowdsec|libvirt|firewalld|netavark'
manual_links() {
  for type in dummy vlan bond bridge macvlan ipvlan wireguard gre vrf; do ip -o link show up type $type; done |
    awk -F'[:@] ?' -v managed="^($managed)" 'NF > 2 && $2 !~ managed { print $2, "ip link", $2 }'
  ip neighbor show nud permanent | awk -v managed="^($managed)" '$3 !~ managed { print $1, "ip neighbor", $0 }'
  ip -6 route | awk -v managed=" dev ($managed)" '
    / via / && !/ proto |^default/ && $0 !~ managed { key = $1; sub(/:*\/.*/, "", key); print key, "ip -6 route", $0 }'
  tc qdisc show |
    awk -v managed="^($managed|veth|bwp)" '
      $2 ~ /^(tbf|htb|hfsc|netem)$/ && $5 !~ managed { print $2, "tc qdisc", $2, "dev", $5 }'
}
manual_tables() {
  is_enabled firewalld || ipset list -n | awk -v managed="^($managed)" '$1 !~ managed { print $1, "ipset", $1 }'
  nft list tables | awk -v managed="^($managed)" '
    $3 !~ managed && ($2 " " $3) !~ /^(ip6?|arp|bridge) (filter|nat|mangle|raw|security)$/ {
      print "table.*" $3, "nftables", $0
    }'
}
# A tmpfs is scratch space, unless boot.sh finds that Kubernetes or a pod uses it.
manual_mounts() {
  awk -v managed='^(/(proc|sys|dev|run|snap|sysroot|var/(snap|lib/(docker|containers|nfs|snapd|kubelet|rancher)))|{path.kubelet}|{path.runtime-data})/|/(pods|plugins)/|/rootfs/$' '
    FILENAME == "/etc/fstab" { sub(/\/$/, "", $2); if ($1 !~ /^#/ && $4 !~ /noauto/) saved[$2] = $4; next }
    { for (i = 7; $i != "-"; i++); type = $(i + 1) }
    type == "autofs" || $2 in automatic { automatic[$1]; next }
    $5 in saved {
      for (n = split(saved[$5], option, ","); n; n--)
        if (option[n] ~ /^(ro|noexec)$/ && !index("," $6 ",", "," option[n] ","))
          print "remount.*" $5, "mount", $5, "-o", $6, "(/etc/fstab: " option[n] ")"
      next
    }
    $4 != $5 && $5 !~ /^\/(tmp|usr|var|etc|boot)?$/ && $5 "/" !~ managed && type !~ /^(tmpfs|zfs|fuse\.|squashfs)/ {
      print "(Where=|mount.*)" $5, "mount", $5
    }' /etc/fstab /proc/1/mountinfo
}
# The runtime creates its socket at each start, without access for others.
manual_modes() { find {path.runtime-socket} -type s -perm /006 -printf '(chmod.*%f|SocketMode) %p mode %m\n'; }
# A server that belongs to no service or container was started from a shell.
server_row() {
  grep -qsE '\.service|kubepods|docker|libpod|machine|k8s' "/proc/$1/cgroup" || echo "unsaved-state $2 $3 (PID $1)"
}
rows server_row "$(ss -Hltunp |
  sed -n 's/^[^ ]* *[^ ]* *[0-9]* *[0-9]* *\([^ ]*\) .*users:(("\([A-Za-z0-9._-]*\)",pid=\([0-9]*\).*/\3 \2 \1/p' |
  awk '$1 > 1 && $2 !~ /^(ssh|kube)/ && !seen[$1]++')"
# A unit that was masked with --runtime starts again.
for file in /run/systemd/system/*.*; do
  [ ! -c "$file" ] || ! ls /etc/systemd/system/*.wants/"${file##*/}" >/dev/null 2>&1 ||
    echo "unsaved-state systemctl mask --runtime ${file##*/}"
done
# Drop-ins in /run come from --runtime. The kubelet and netplan write their own.
for file in /run/systemd/system/*.service.d/*.conf /run/systemd/system.control/*.service.d/*.conf; do
  case $file in */systemd-* | *netplan* | *lxc*) ;; *) [ ! -f "$file" ] || echo "unsaved-state $file" ;; esac
done
find /etc /opt /usr/local {path.kubelet} {path.runtime-data} /var/log -xdev -maxdepth 4 -user root -type l ! -xtype l \
  -printf 'unsaved-mount %p -> %l\n' 2>/dev/null | grep -E '^unsaved-mount .* -> /(tmp|dev/shm)/'
# tmpfiles.d rules of these types delete at boot. That matters if a container has mounted the directory.
rules=$(grep -sHE '^[DR]!?[[:space:]]' /etc/tmpfiles.d/*.conf) && {
  printf '%s\n' "$rules"
  cat /proc/[0-9]*/mountinfo 2>/dev/null
} | awk '
  sub(/:[DR]!?$/, "", $1) { sub(/[\/*]+$/, "", $2); if ($2 !~ /^(\/var)?\/(run|tmp|cache)/) rule[$2] = $1; next }
  {
    for (path in rule)
      if (index($4 "/", path "/") == 1 && !said[path]++) print "unsaved-mount", path, "(" rule[path] ")"
  }'
# The boot runs these for the first time.
edited_since_boot /etc/rc.local /etc/tmpfiles.d /etc/netplan /etc/network/interfaces /etc/systemd/network \
  /etc/default/grub /etc/crypttab $(grep -lsr '^@reboot' /etc/crontab /etc/cron.d) |
  awk '{ print "untested", $0 }'
