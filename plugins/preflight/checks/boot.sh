[ -z "$ROOT" ] || na recorded-node
booted=$(systemctl show multi-user.target -p ActiveEnterTimestamp --value)
edited_since_boot() { find -L "$@" -maxdepth 1 -type f -newermt "$booted + 1 second" 2>/dev/null; }
exists() {
  case $1 in
  /dev/*) [ -e "$1" ] ;;
  *UUID=* | *LABEL=*) ! have findfs || BLKID_FILE=/dev/null findfs "$1" >/dev/null 2>&1 ;;
  /*) [ -e "$1" ] ;;
  esac
}
fstab_row() {
  case "$1 $2 $3 ,${4-}," in '#'* | *' / '* | *' swap '* | *,noauto,* | *,x-systemd.automount,* | //*) return ;; esac
  case ,${4-}, in
  *,nofail,*) ;;
  *) exists "$1" || {
    echo "missing-device $1 ($2)"
    return
  } ;;
  esac
  grep -qF " $2 " /proc/1/mountinfo || return
  # The file system is mounted, so the kernel or a mount helper knows its real type.
  case "$3 ${4-}" in
  auto* | *,*' '* | *' '*bind*) ;;
  *)
    grep -qwF -e "${3%%.*}" /proc/filesystems || [ -e "/sbin/mount.$3" ] ||
      echo "unsaved-state mount $2 (/etc/fstab: type $3)"
    ;;
  esac
  # shellcheck disable=SC3013 # dash and BusyBox have -ef
  case "$1 ${4-}" in
  *' '*bind*) [ "$1" -ef "$2" ] ;;
  /dev/* | *UUID=* | *LABEL=*) BLKID_FILE=/dev/null findmnt --source "$1" --mountpoint "$2" >/dev/null ;;
  esac || echo "pending-mount $2 ($1)"
}
rows fstab_row "$(awk 'NF > 2' /etc/fstab 2>/dev/null)"
{use:compare-mounts}
{
  for path in {path.pki} {path.manifests} {path.etcd-data} {path.kubelet-pki} {path.runtime-data} {path.cni-programs} \
    {path.cni-config}/* {path.kubelet-config} {path.kubelet-kubeconfig} \
    {path.runtime-config} "$(command -v kubelet)"; do
    [ ! -e "$path" ] || echo "needed $(readlink -f "$path")"
  done
  # The source of a local or hostPath volume: a mount of the node whose files a pod has mounted too.
  cat /proc/[0-9]*/mountinfo | awk '
    FILENAME != "-" {
      own[$3, $4, $5]
      if ($5 "/" !~ /^\/(proc|sys|dev|run|tmp|usr|etc|boot|snap|sysroot|var\/(snap|tmp|lib\/(docker|container[sd]|rancher|lxcfs|nfs|calico)))\/|^\/(var)?\/$|\/(pods|plugins|sandboxes|rootfs)\//)
        root[$5] = $3 ($4 == "/" ? "" : $4) "/"
      next
    }
    !(($3, $4, $5) in own) && !seen[$3, $4, $5]++ {
      for (point in root) if (index($3 $4 "/", root[point]) == 1 && $5 !~ /^\/(host|rootfs)/) print "needed", point
    }' /proc/1/mountinfo -
} 2>/dev/null | compare_mounts /proc/1/mountinfo
grep -lsE '^(ExecStart=.*(swapon|swapfile|zramswap)|\[Swap\])' /etc/systemd/system/*.wants/* | sed 's|.*/|swap-unit |'

# systemd-sysctl applies the files by name, and the last value wins.
for binary in /usr/lib/systemd/systemd-sysctl /lib/systemd/systemd-sysctl; do [ ! -x $binary ] || break; done
protected=$(grep -hsE '^(protectKernelDefaults: *true|[^#]*--protect-kernel-defaults(=true|[ "]|$))' \
  {path.kubelet-config} {path.kubelet-flags} /etc/default/kubelet /etc/sysconfig/kubelet)
requires $binary
saved=$($binary --cat-config) &&
  printf '%s\n' "$saved" |
  awk -F= -v protected="${protected:+1}" -v edited="$(edited_since_boot /etc/sysctl.d /etc/sysctl.conf | tr '\n' ' ')" '
    function running(key,    path, value) {
      path = key
      gsub(/\./, "/", path)
      if ((getline value <("/proc/sys/" path)) > 0) return value
      return ""
    }
    /^# \// { file = substr($0, 3) }
    /^[ \t]*-?(net[.\/]|vm.max_map_count|fs.inotify)/ {
      gsub(/[ \t]|^-/, "")
      gsub(/\//, ".")
      sub(/^net.ipv4.conf.all.forwarding/, "net.ipv4.ip_forward")
      saved[$1] = $2
      from[$1] = file
    }
    /^[ \t]*-?(vm|kernel)[.\/]/ { gsub(/[ \t]|^-/, ""); gsub(/\//, "."); tunable[$1] = $2 }
    END {
      # The kubelet sets these itself. With protectKernelDefaults, it exits instead (setupKernelTunables in its source).
      n = split("vm.overcommit_memory 1 vm.panic_on_oom 0 kernel.panic 10 kernel.panic_on_oops 1 " \
        "kernel.keys.root_maxkeys 1000000 kernel.keys.root_maxbytes 25000000", keys, " ")
      if (!(keys[1] in tunable)) tunable[keys[1]] = 0
      for (i = 1; protected && i < n; i += 2)
        if (keys[i] in tunable && tunable[keys[i]] + 0 != keys[i + 1])
          print "disabled-sysctl", keys[i] "=" tunable[keys[i]], "(protectKernelDefaults)"
      split("net.ipv4.ip_forward net.ipv6.conf.all.forwarding", keys, " ")
      for (i in keys) if (!(keys[i] in saved) && running(keys[i]) == 1) print "unsaved-sysctl", keys[i]
      # Kernel defaults that databases and log collectors outgrow.
      limit["vm.max_map_count"] = 65530; limit["fs.inotify.max_user_instances"] = 128
      for (key in limit) if (!(key in saved) && running(key) + 0 > limit[key]) print "unsaved-sysctl", key
      for (key in saved) {
        value = running(key); gsub(/[ \t]/, "", value)
        # kube-proxy, ufw and CNI plugins override some saved values at every start.
        # So may anything else, if the last boot had the file.
        overridden = !index(edited, from[key]) || key !~ /^net/ ||
          key ~ /conntrack|redirects|martians|tempaddr|accept_ra|reserved_ports|route_localnet|\.vs\.|bpf/ ||
          saved[key] ~ /#|0x/
        if (value != "" && value != saved[key])
          print (!overridden || (value == 1 && key ~ /forward|nf-call|nonlocal/) ? "disabled-sysctl" : "other-sysctl"),
            key "=" saved[key], "(" from[key] ")"
      }
      print "sysctls-read"
    }'
# Nothing loads br_netfilter on demand, and a pod network on a bridge needs it. k3s and RKE2 load it themselves.
service={unit.kubelet}
if [ -e /sys/class/net/cni0 ] && [ "$service" = kubelet ] && grep -qs '^br_netfilter ' /proc/modules; then
  grep -rqsE '^[^#]*br[_-]netfilter' /etc/modules /etc/modules-load.d /usr/lib/modules-load.d /etc/systemd/system \
    /etc/rc.local || echo 'module br_netfilter'
fi
for module in overlay br_netfilter vxlan ipip nf_conntrack; do
  grep -qs "^$module " /proc/modules && grep -qsE "^install +$module +[a-z/]*(false|true)" /etc/modprobe.d/*.conf &&
    echo "module $module (/etc/modprobe.d)"
done
next=$(printf '%s\n' /boot/vmlinuz-[1-9]* | sort -V | tail -n 1)
if [ -e "$next" ] && next=${next#*-} && current=$(uname -r) && [ "$next" != "$current" ]; then
  echo "next-kernel $next"
  for pattern in /lib/modules/@/modules.dep /boot/initrd.img-@ /boot/initramfs-@.img; do
    [ ! -s "${pattern%@*}$current${pattern#*@}" ] || [ -s "${pattern%@*}$next${pattern#*@}" ] ||
      echo "kernel-file ${pattern%@*}$next${pattern#*@}"
  done
fi

# Rules that are loaded at boot, but are not the ones in effect.
is_enabled() { systemctl -q is-enabled "$1" 2>/dev/null; }
if is_enabled firewalld; then
  if ! systemctl -q is-active firewalld; then
    echo 'firewall firewalld.service'
  else
    zones() {
      firewall-cmd "$@" --list-all-zones | awk '
        /^[a-z]/ { zone = $1; next }
        $1 != "interfaces:" { for (i = 2; i <= NF; i++) print zone, $1, $i }' | sort
    }
    [ "$(zones)" = "$(zones --permanent)" ] || echo 'firewall firewall-cmd --permanent --list-all-zones'
  fi
fi
if is_enabled ufw && grep -qs '^ENABLED=yes' /etc/ufw/ufw.conf; then
  ufw status | grep -q ': active' || echo 'firewall /etc/ufw/ufw.conf'
fi
for file in /etc/nftables.conf /etc/sysconfig/nftables.conf; do
  is_enabled nftables && grep -qsE '^[^#]*(drop|reject|include)' $file || continue
  loaded=$(systemctl show nftables -p ActiveEnterTimestamp --value)
  if ! systemctl -q is-active nftables; then
    echo "firewall $file"
  elif [ -n "$(find $file -newermt "$loaded + 1 second")" ]; then
    echo "firewall-edited $file"
  fi
done
for file in /etc/iptables/rules.v4 /etc/sysconfig/iptables; do
  [ -f $file ] && { is_enabled netfilter-persistent || is_enabled iptables; } || continue
  iptables-save | awk -v file=$file '
    { sub(/ *\[[0-9:]*\] */, "") }
    # The other add-ons rewrite their chains. The portmap plugin only appends, behind the rule for a pod that is gone.
    /^-A CNI-DN-.* DNAT/ { if (FILENAME == file) drops[$0] = 1; else delete drops[$0] }
    /KUBE-|cali|CNI-|FLANNEL|CILIUM|DOCKER|docker0| br-| ts-|ufw-|LIBVIRT|169\.254\./ { next }
    FILENAME == file { saved[$0]; if (/DROP|REJECT/) drops[$0] = filters = 1; next }
    { delete drops[$0] }
    filters && /^-A.* ACCEPT/ && !($0 in saved) { differs = 1 }
    END { for (rule in drops) differs = 1; if (differs) print "firewall", file }' $file -
done

setting resolver resolvConf: {path.kubelet-config}
case $resolver in
/run/systemd/resolve/*) is_enabled systemd-resolved ;;
/run/NetworkManager/*) is_enabled NetworkManager ;;
/tmp/*) false ;;
esac || echo "volatile-file $resolver"
[ "$service" != kubelet ] || ! grep -qsx coredns /proc/[0-9]*/comm ||
  awk '$1 == "nameserver" && $2 ~ /^(127\.|::1$)/ { print "loopback-resolver", $2, "(" FILENAME ")" }' \
    "${resolver:-/etc/resolv.conf}"
# /run is empty after the boot. A unit or tmpfiles.d entry that recreates a path mentions its name.
{
  grep -RhsI '^[^#]' /etc/tmpfiles.d /usr/lib/tmpfiles.d /etc/systemd/system \
    /usr/lib/systemd/system /etc/rc.local /etc/fstab
  printf '@ %s\n' /run/*
} | awk '
  $1 != "@" { for (n = split(tolower($0), word, /[^a-z0-9]+/); n; n--) mentioned[word[n]]; next }
  {
    split(tolower(substr($2, 6)), word, /[^a-z0-9]+/)
    if (!(word[1] in mentioned) && word[1] !~ /^(netns|xtables|flannel|calico|cilium)$/) print "manual-path", $2
  }'
stopped_row() {
  # A port option may also belong to a client, so it counts only in a unit that keeps running.
  for port in $({
    grep -rhsoE '^[[:space:]]*(bind|listen|Listen)[[:space:]]+([*]?:|0.0.0.0:)?[0-9]+([; ]|$)' "/etc/${1%.service}"
    systemctl show -p Type,ExecStart --value -- "$1" | sed '/^oneshot$/q' |
      grep -oiE '( -p|--port|listen[a-z-]*)[ =:]+(0.0.0.0:)?[0-9]+[, ]'
  } | sed 's/[;, ]$//; s/.*[^0-9]//'); do
    [ "$port" = 22 ] || [ -z "$(ss -Hltn "sport = :$port")" ] || echo "port-conflict $1 ($port)"
  done
  if [ $# = 1 ]; then echo "stopped-unit $1"; else echo "untested $1"; fi
}
# Only daemons, and processes that a signal ended, count as stopped: other units exit by design.
rows stopped_row "$(cd /etc/systemd/system/multi-user.target.wants &&
  systemctl show \
    -p Id,ActiveState,FragmentPath,UnitFileState,Restart,Type,ExecMainCode,ConditionResult,ConditionTimestampMonotonic \
    -- *.service | awk -v RS= '
      /ActiveState=(inactive|failed)/ && /UnitFileState=enabled/ &&
          /Restart=(always|on-failure)|Type=(notify|forking)|ExecMainCode=2/ && !/Type=oneshot/ &&
          /ConditionResult=yes|Monotonic=0/ {
        sub(/.*Id=/, "")
        print $1
        next
      }
      /ActiveState=inactive/ && /UnitFileState=enabled/ && /FragmentPath=.etc/ && /Monotonic=0/ {
        sub(/.*Id=/, "")
        print $1, "never-started"
      }')"
(cd /etc/systemd/system/timers.target.wants &&
  systemctl show -p Id,ActiveState,UnitFileState,ConditionResult,ConditionTimestampMonotonic -- *.timer) 2>/dev/null |
  awk -v RS= '
    /ActiveState=inactive/ && /UnitFileState=enabled/ && /ConditionResult=yes|Monotonic=0/ {
      sub(/.*Id=/, "")
      print "stopped-unit", $1
    }'
{use:runtime-inventory}
{use:unsaved-state}
! have ctr || {
  ctr -n k8s.io images ls -q
  ctr -n k8s.io tasks ls
  ctr -n k8s.io containers ls
} 2>/dev/null | awk '
  NF == 1 || $3 == "RUNNING" { present[$1]; next }
  $1 in present && $2 != "-" && !($2 in present) && !said[$2]++ { print "absent-image", $2 }'
# The content store links a tag to its manifests, their configuration and its layers.
# A container's snapshot names the layers that it runs.
! have ctr ||
  for kind in content images snapshots tasks containers; do
    ctr -n k8s.io $kind ls | awk -v kind=$kind '{ print kind, $0 }'
  done 2>/dev/null | awk '
    function reaches(digest, layers, depth,    n, label) {
      for (n = split(labels[digest], label, /[,=]/); n && depth < 3; n--)
        if (label[n] == layers || (label[n] in labels && reaches(label[n], layers, depth + 1))) return 1
    }
    $1 == "content" { labels[$2] = $NF }
    $1 == "images" { target[$2] = $4 }
    $1 == "snapshots" && $3 ~ /^sha256:[0-9a-f]+$/ { parent[$2] = $3 }
    $4 == "RUNNING" { running[$2] }
    $1 == "containers" && $2 in running && $2 in parent && target[$3] in labels &&
        !reaches(target[$3], parent[$2], 0) && !said[$3]++ {
      print "moved-tag", $3
    }'
echo 'done'
