section sysctl
(cd "$ROOT/proc/sys" && grep -s -H . net/ipv4/ip_forward net/ipv6/conf/all/forwarding net/bridge/bridge-nf-call-iptables net/bridge/bridge-nf-call-ip6tables \
  fs/inotify/max_user_instances fs/inotify/max_user_watches fs/file-max fs/file-nr kernel/pid_max kernel/threads-max \
  vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops vm/max_map_count user/max_user_namespaces) |
  sed 's/:/ = /; y#/#.#'
[ "$(id -u)" = 0 ] && [ -e "$ROOT/proc/sys/kernel/panic" ] && { if [ -w "$ROOT/proc/sys/kernel/panic" ]; then echo 'sysctl-writable yes'; else echo 'sysctl-writable no'; fi; }
section modules
loaded=" $(awk '{ printf "%s ", $1 }' "$ROOT/proc/modules" 2>/dev/null)"
for m in overlay br_netfilter nf_conntrack nf_nat ip_tables nf_tables xt_conntrack vxlan ipip wireguard ip_vs ip_vs_rr ip_vs_wrr ip_vs_sh; do
  if [ -d "$ROOT/sys/module/$m" ] || [ "${loaded#* "$m" }" != "$loaded" ]; then echo "module $m loaded"; else echo "module $m not-loaded"; fi
done
[ -e "$ROOT/proc/sys/net/bridge" ] && echo 'bridge-netfilter available' || echo 'bridge-netfilter missing'
grep -q overlay "$ROOT/proc/filesystems" && echo 'overlay-filesystem available' || echo 'overlay-filesystem missing'
section in-use
printf 'inotify-instances %s\n' "$(find "$ROOT"/proc/[0-9]*/fd -lname 'anon_inode:*inotify' 2>/dev/null | wc -l)"
n=$(find "$ROOT"/proc/[0-9]*/fd -user 0 -lname 'anon_inode:*inotify' 2>/dev/null | wc -l); x=$(cat "$ROOT/proc/sys/fs/inotify/max_user_instances" 2>/dev/null)
number n x; [ "$(id -u)" = 0 ] && [ "${n:-0}" -gt 0 ] && [ "${x:-0}" -gt 0 ] && printf 'inotify-percent %s\n' "$((n * 100 / x))"
t=$(cut -d' ' -f4 "$ROOT/proc/loadavg"); t=${t#*/}; x=$(cat "$ROOT/proc/sys/kernel/pid_max" "$ROOT/proc/sys/kernel/threads-max" 2>/dev/null | sort -n | head -n 1)
number t x; [ "${t:-0}" -gt 0 ] && [ "${x:-0}" -gt 0 ] && printf 'tasks-percent %s\n' "$((t * 100 / x))"
awk '$3 > 0 {printf "open-files-percent %d\n", $1 * 100 / $3}' "$ROOT/proc/sys/fs/file-nr" 2>/dev/null
printf 'processes %s\n' "$(ls -d "$ROOT"/proc/[0-9]* 2>/dev/null | wc -l)"
section sysctl-files
grep -H -E '^ *-?net[./](ipv4[./]ip_forward|bridge[./]bridge-nf-call-iptables) *=' "$ROOT/etc/sysctl.conf" "$ROOT"/etc/sysctl.d/*.conf "$ROOT"/usr/lib/sysctl.d/*.conf 2>/dev/null | sed "s#^$ROOT##"
:
