read -r r 2>/dev/null <"$ROOT/proc/sys/kernel/osrelease" || recall r uname -r
section modules
for d in "/lib/modules/$r" "/usr/lib/modules/$r"; do
  [ -r "$ROOT$d/modules.dep" ] && {
    m=$d
    break
  }
done
if [ -n "$m" ]; then
  echo "modules-directory $m present"
  f=$ROOT$m
  cat "$f/modules.dep" "$f/modules.builtin" 2>/dev/null | awk '
    {
      i = index($1, ":")
      n = i ? substr($1, 1, i - 1) : $1
      sub(/.*\//, "", n)
      sub(/\.ko.*/, "", n)
      gsub(/-/, "_", n)
      has[n] = 1
    }
    END {
      n = split("overlay br_netfilter veth bridge vxlan ipip nf_conntrack xt_comment ip_vs ip_set nft_compat " \
        "wireguard", w, " ")
      for (i = 1; i <= n; i++) print "module-file", w[i], (w[i] in has) ? "present" : "missing"
    }'
else
  echo "modules-directory /lib/modules/$r missing"
fi
section options
for f in "/boot/config-$r" "/usr/lib/modules/$r/config" "/lib/modules/$r/config" /proc/config.gz; do
  [ -r "$ROOT$f" ] && {
    c=$f
    break
  }
done
[ -n "$c" ] || exit 0
echo "kernel-configuration $c"
f=$ROOT$c
case "$c" in *.gz) set -- zcat ;; *) set -- cat ;; esac
"$@" "$f" | awk -F= '
  /^CONFIG_/ { v[substr($1, 8)] = $2 }
  END { if ("IP_NF_TARGET_REDIRECT" in v) v["NETFILTER_XT_TARGET_REDIRECT"] = "y"
    n = split("NAMESPACES NET_NS PID_NS IPC_NS UTS_NS CGROUPS CGROUP_CPUACCT CGROUP_DEVICE CGROUP_FREEZER " \
      "CGROUP_PIDS CGROUP_SCHED CGROUP_BPF CPUSETS MEMCG FAIR_GROUP_SCHED INET PROC_FS EXT4_FS OVERLAY_FS XFS_FS " \
      "NETFILTER_XT_TARGET_REDIRECT NETFILTER_XT_MATCH_COMMENT NETFILTER_XT_MATCH_CONNTRACK " \
      "NETFILTER_XT_MATCH_ADDRTYPE NETFILTER_XT_MATCH_STATISTIC NF_CONNTRACK NF_NAT VETH BRIDGE BRIDGE_NETFILTER " \
      "VXLAN CFS_BANDWIDTH CGROUP_HUGETLB SECCOMP SECCOMP_FILTER BLK_DEV_DM", w, " ")
    for (i = 1; i <= n; i++) print "option", w[i], (w[i] in v) ? v[w[i]] : "missing" }'
