: "${TOOL_TOPIC:?}"
[ -z "$ROOT" ] || na recorded-node
case $TOOL_TOPIC in
processes) ps -eo pid,uid,stat,ni,pcpu,rss,etime,unit,comm --sort=-pcpu ;;
units) systemctl list-units --type service,timer,path --plain --no-legend | awk '{ print $1, $3, $4 }' ;;
mounts)
  findmnt -rn -o TARGET,SOURCE,FSTYPE,VFS-OPTIONS,USE% | grep -v '/pods/\|/plugins/\|/sandboxes/\|/netns/\|\.task/'
  ;;
images)
  if have_cri; then
    cri images --digests
  else
    ctr -n k8s.io images ls | awk '$1 !~ /sha256:/ { print $1, substr($3, 1, 19), $4, $5 }'
  fi
  ;;
network)
  ip address
  ip rule
  ip route show table all
  ip neigh
  bridge link
  tc qdisc
  ;;
firewall)
  iptables-save -c
  nft list ruleset
  ;;
sysctls) sysctl -a -r '^(net|vm|fs|user|kernel\.(pid|threads|keys|panic))' 2>/dev/null | grep -v 'secret\|_key ' ;;
cgroups)
  find /sys/fs/cgroup -maxdepth 4 \( -name cgroup.freeze -o -name cpu.max -o -name memory.max -o -name memory.high -o \
    -name pids.max -o -name io.max \) -exec grep -HvE '^(max|0$)' {} +
  ;;
*)
  echo 'Unknown topic. See the description of this tool.' >&2
  exit 64
  ;;
esac
exit 0
