tell() {
  value=${ROW#*:} name=
  IFS=/
  for part in ${ROW%%:*}; do name=$name${name:+.}$part; done
  unset IFS
  printf '%s = %s\n' "$name" "$value"
  case $name in
  fs.inotify.max_user_instances) instances=$value ;;
  fs.file-nr) files=${1#*:} most_files=$3 ;;
  kernel.pid_max | kernel.threads-max) [ -n "$tasks" ] && [ "$tasks" -le "$value" ] || tasks=$value ;;
  esac
}
instances='' files='' most_files='' tasks=
section sysctl
rows tell "$(cd "$ROOT/proc/sys" &&
  grep -s -H . net/ipv4/ip_forward net/ipv6/conf/all/forwarding net/bridge/bridge-nf-call-iptables \
    net/bridge/bridge-nf-call-ip6tables fs/inotify/max_user_instances fs/inotify/max_user_watches fs/file-max \
    fs/file-nr kernel/pid_max kernel/threads-max vm/overcommit_memory vm/panic_on_oom kernel/panic \
    kernel/panic_on_oops vm/max_map_count user/max_user_namespaces)"
privileged && [ -e "$ROOT/proc/sys/kernel/panic" ] &&
  { if [ -w "$ROOT/proc/sys/kernel/panic" ]; then echo 'sysctl-writable yes'; else echo 'sysctl-writable no'; fi; }
section modules
loaded=' '
while read -r m _; do loaded="$loaded$m "; done 2>/dev/null <"$ROOT/proc/modules"
for m in overlay br_netfilter nf_conntrack nf_nat ip_tables nf_tables xt_conntrack vxlan ipip wireguard ip_vs \
  ip_vs_rr ip_vs_wrr ip_vs_sh; do
  if [ -d "$ROOT/sys/module/$m" ] || [ "${loaded#* "$m" }" != "$loaded" ]; then
    echo "module $m loaded"
  else
    echo "module $m not-loaded"
  fi
done
[ -e "$ROOT/proc/sys/net/bridge" ] && echo 'bridge-netfilter available' || echo 'bridge-netfilter missing'
overlay=missing
while read -r m; do case $m in *overlay*) overlay=available ;; esac done <"$ROOT/proc/filesystems"
echo "overlay-filesystem $overlay"
section in-use
n=0 roots=0
count() {
  n=$((n + 1))
  [ "$1" != 0 ] || roots=$((roots + 1))
}
rows count "$(find "$ROOT"/proc/[0-9]*/fd -lname 'anon_inode:*inotify' -printf '%U\n' 2>/dev/null)"
echo "inotify-instances $n"
# A 19-digit limit means unlimited and overflows shell arithmetic.
[ ${#most_files} -lt 19 ] || most_files=999999999999999999
read -r _ _ _ t _ <"$ROOT/proc/loadavg"
t=${t#*/}
number instances
number t
number tasks
number files
number most_files
privileged && [ "$roots" -gt 0 ] && [ "$instances" -gt 0 ] && echo "inotify-percent $((roots * 100 / instances))"
[ "$t" -gt 0 ] && [ "$tasks" -gt 0 ] && echo "tasks-percent $((t * 100 / tasks))"
[ "$most_files" -gt 0 ] && echo "open-files-percent $((files * 100 / most_files))"
set -- "$ROOT"/proc/[0-9]*
[ -e "$1" ] || shift
echo "processes $#"
section sysctl-files
bare() { printf '%s\n' "${ROW#"$ROOT"}"; }
rows bare "$(grep -H -E '^ *-?net[./](ipv4[./]ip_forward|bridge[./]bridge-nf-call-iptables) *=' \
  "$ROOT/etc/sysctl.conf" "$ROOT"/etc/sysctl.d/*.conf "$ROOT"/usr/lib/sysctl.d/*.conf 2>/dev/null)"
:
