# Kernel state that differs from its default, and that no configuration file mentions, is gone after a reboot.
# Only files that the boot loads count.
restored=
! is_enabled netfilter-persistent || restored=/etc/iptables
nftables=
! is_enabled nftables || nftables=/etc/nftables
# Scripts that an enabled unit runs. One that another account can change proves nothing about the next boot.
only_roots() { while read -r file; do ! (reads "$file") 2>/dev/null || echo "$file"; done; }
scripts=$(sed -n 's/^Exec[A-Za-z]*=//p' /etc/systemd/system/*.wants/*.service 2>/dev/null |
  grep -oE '/(usr/local|opt|root|etc)/[A-Za-z0-9_./-]+' | only_roots |
  while read -r file; do [ ! -f "$file" ] || [ "$(head -c 2 "$file")" != '#!' ] || echo "$file"; done)
# shellcheck disable=SC2086 # one path per word
sourced=$(sed -nE 's#^[[:space:]]*(\.|source) +"?(/(usr/local|opt|root|etc)/[A-Za-z0-9_./-]+).*#\2#p' \
  /dev/null $scripts | only_roots)
is_configured() {
  # The ethtool package installs hooks that name every setting.
  # shellcheck disable=SC2086 # one path per word
  grep -rqsIE --exclude=ethtool --exclude='*.bak' --exclude='*~' "^[^#]*$1\\b" /etc/wireguard /etc/openvpn \
    /etc/netplan/*.yaml /etc/network* /etc/systemd/network /etc/systemd/system.conf* /etc/systemd/system/*.wants/* \
    /etc/systemd/system/*.d /etc/NetworkManager /etc/sysconfig /etc/keepalived /etc/rc.local /etc/dhcpcd.conf \
    /etc/cron* /etc/udev /etc/ufw /etc/tuned /usr/lib/tuned /etc/sysctl.conf /etc/sysctl.d/*.conf /usr/lib/sysctl.d \
    /run/sysctl.d /var/lib/dhcp ${restored:+"$restored"} ${nftables:+"$nftables"*} $scripts $sourced
}
# A chain policy that a boot script sets, and that was changed afterward.
for file in /etc/rc.local $scripts; do
  [ ! -x "$file" ] ||
    sed -n 's|^[a-z/]*iptables -P \([A-Z]*\) \([A-Z]*\) *$|\1 \2|p' "$file" |
    awk '{ last[$1] = $2 } END { for (chain in last) if (last[chain] == "DROP") print chain }' |
      while read -r chain; do iptables-save | grep -q "^:$chain DROP" || echo "firewall $file ($chain DROP)"; done
done
# cloud-init rewrites /etc/hosts from a template at every boot, and says so in the file.
if grep -qs manage_etc_hosts /etc/hosts && [ ! -e /etc/cloud/cloud-init.disabled ] &&
  ! grep -rqsiE '^manage_etc_hosts: *(false|localhost)' /etc/cloud/cloud.cfg*; then
  awk '
    FILENAME != "/etc/hosts" { saved[$1]; next }
    /^[0-9a-f]/ && !($1 in saved) { print "unsaved-state /etc/hosts", $1, $2, "(cloud-init)" }' \
    /etc/cloud/templates/hosts.*.tmpl /etc/hosts 2>/dev/null
fi
unsaved_row() { is_configured "$1" || echo "unsaved-state ${ROW#* }"; }
manual_routes() {
  # Routes to pods belong to the CNI plugin. Daemons and DHCP clients mark theirs with a protocol.
  subnet=$(grep -hsE 'FLANNEL_NETWORK|"subnet"' /run/flannel/subnet.env {path.cni-config}/* |
    grep -oE '[="][0-9]+\.[0-9]+\.[0-9.]+/' | head -n 1 | cut -c 2- | cut -d . -f 1,2)
  ip -4 route show table all | awk -v pods="${subnet:+$subnet.}" '
    /^[0-9].* dev (cni0|kube-bridge|cilium_host) / { split($1, byte, "."); pods = byte[1] "." byte[2] "." }
    !/ proto | dev (cali|tun|vxlan|flannel|cilium|lxc|cni|kube|tailscale|wg|wireguard|eni|antrea|ovn|weave)|^(default|local|broadcast|169\.254)/ {
      routes[$0] = $1 ~ /^[0-9]/ ? $1 : $2
    }
    END {
      for (route in routes)
        if (!pods || index(routes[route], pods) != 1) {
          sub(/\/.*/, "", routes[route])
          print routes[route], "ip route", route
        }
    }'
  runs aws-k8s-agent || runs cilium-agent || ip -4 rule | awk '
    !/fwmark| proto / && match($0, /[0-9]+\.[0-9.]+/) { print substr($0, RSTART, RLENGTH), "ip rule", $0 }'
}
manual_link_settings() {
  uplink=$(ip -4 route show default | sed -n '1s/.* dev \([^ ]*\).*/\1/p')
  addresses=$(ip -o -4 address show dev "$uplink" && ip -o -4 address show dev lo scope global) || return
  runs kube-vip || runs pacemakerd ||
    printf '%s\n' "$addresses" |
    awk 'NR > 1 && !/ dynamic / { sub(/\/.*/, "", $4); print $4, "ip address", $4, "dev", $2 }'
  ! ethtool -k "$uplink" | grep -q 'tx-checksum-ip.*: off$' || echo "(ethtool|[Oo]ffload) ethtool -K $uplink tx off"
  # DHCP or the hypervisor may have set the MTU.
  case "$addresses $(readlink "/sys/class/net/$uplink/device/driver")" in *' dynamic '* | *virtio*) return ;; esac
  ip -o link show dev "$uplink" | awk '$5 != 1500 { print "[Mm][Tt][Uu].*" $5, "ip link", $2, "mtu", $5 }'
}
manual_sysctls() {
  # A new network namespace has the defaults.
  # Skipped: values that the kernel derives, or that kube-proxy and CNI plugins set.
  set -- /proc/sys/net/ipv4/* /proc/sys/net/ipv6/* /proc/sys/net/core/* /proc/sys/net/netfilter/*
  {
    unshare -n grep -sH '' "$@"
    echo current
    grep -sH '' "$@"
  } | awk -F: '
    $0 == "current" { current = 1 }
    /ip_forward:|reserved_ports:8472$|_key:|_entries:|buckets:|syn_backlog:|bpf_|fib_|conntrack_(count|max|acct|tcp_timeout_(established|close_wait)):/ {
      next
    }
    !current { defaults[$1] = $2; next }
    $1 in defaults && defaults[$1] != $2 {
      key = substr($1, 11)
      gsub(/\//, ".", key)
      print key, "sysctl", key "=" $2
    }'
  # A namespace inherits these from the host. Their default is 0, and kube-proxy sets some in IPVS mode.
  [ -e /sys/class/net/kube-ipvs0 ] || grep -rsvx 0 /proc/sys/net/ipv4/conf |
    awk -F'[/:]' -v uplink="$uplink" '
      ($7 == "all" || $7 == uplink) && $8 ~ /^(arp_(ignore|announce|filter|accept)|proxy_arp|accept_local)$/ {
        print $8, "sysctl net.ipv4.conf." $7 "." $8 "=" $9
      }'
}
manual_environment() {
  systemctl show-environment | awk -F= 'tolower($1) ~ /^[a-z]+_proxy$/ { print $1, "systemctl set-environment", $1 }'
}
manual_rules() {
  # Software that manages rules uses its own chains, marks, or comments with its name.
  is_enabled firewalld || {
    iptables-save
    ip6tables-save
  } | awk -v managed="$managed" '
    /^-A (INPUT|OUTPUT|FORWARD|PREROUTING|POSTROUTING) .*-j (ACCEPT|DROP|REJECT|MASQUERADE|[SD]NAT|REDIRECT|TCPMSS|NOTRACK|CT)/ &&
        tolower($0) !~ "[^a-z](" managed "|aws|ip-masq)|mark|br-|169[.]254[.]|port 53 " {
      sub(/^-A /, "")
      key = match($0, /[0-9a-f]+:[0-9a-f]+:[0-9a-f]+|[0-9][0-9.]+/) ? substr($0, RSTART, RLENGTH) : $1
      print key, "iptables -A", $0
    }'
  for file in /etc/nftables.conf /etc/sysconfig/nftables.conf; do
    [ -f $file ] && is_enabled nftables && ! grep -qE '^[^#]*include|port [{ ]*[a-z]' $file || continue
    nft -s list ruleset | awk '
      NR == FNR { if ($1 == "table") tables[$2, $3]; n = split($0, word, /[^0-9.]+/); while (n) saved[word[n--]]; next }
      $1 == "table" { own = ($2, $3) in tables } $1 == "chain" { chain = $2 }
      # Rules fill a dynamic set, and its elements expire.
      $1 == "set" { static = 1 }
      $1 ~ /^(flags|timeout)$/ && /dynamic|timeout/ { static = 0 }
      $1 == "elements" { listing = static }
      $1 == "}" { listing = 0 }
      own && (listing || (chain !~ /^(KUBE|cali|CNI|FLANNEL|CILIUM|DOCKER)/ && / accept$/ && !/mark|comment/)) {
        $1 = $1
        for (n = split($0, word, /[^0-9.]+/); n; n--)
          if (word[n] != "" && !(word[n] in saved)) { print "nft.*" word[n], "nftables", $0; break } }' $file -
  done
}
# The kernel creates a device node only under the name in its uevent file. The NVIDIA driver has its own helper.
device_row() { # CHAR-OR-BLOCK MAJOR MINOR NAME
  grep -qsx "DEVNAME=$4" "/sys/dev/$1/$(printf %d:%d "0x$2" "0x$3")/uevent" || is_configured "$4" ||
    echo "manual-path /dev/$4"
}
rows device_row \
  "$(find /dev -maxdepth 1 \( -type c -o -type b \) ! -name 'nvidia*' -exec stat -c '%A %t %T %n' {} + 2>/dev/null |
    sed 's/^c[^ ]*/char/; s/^b[^ ]*/block/; s| /dev/| |')"
rows unsaved_row "$({
  manual_routes
  manual_link_settings
  manual_sysctls
  manual_environment
  manual_rules
  manual_links
  manual_tables
  manual_mounts
  manual_modes
} 2>/dev/null)"
