section sysctl
# Counters and keys stay on the node, and so do the settings of interfaces that come and go with pods.
(cd "$ROOT/proc/sys" 2>/dev/null &&
  grep -s -H . net/core/* net/ipv4/* net/ipv4/conf/all/* net/ipv4/conf/default/* net/ipv4/conf/*/rp_filter \
    net/ipv4/conf/*/forwarding net/ipv4/neigh/default/gc_* net/ipv6/conf/all/disable_ipv6 net/netfilter/nf_conntrack_* \
    vm/swappiness vm/dirty_*ratio vm/nr_hugepages fs/inotify/max_user_watches kernel/pid_max) |
  awk -F : '$1 !~ /_key$|secret|_count$|\/conf\/(veth|cali|lxc|eni|azv|gke)/ { gsub(/\//, ".", $1); print $1 " = " $2 }'
section sysctl-at-boot
have systemd-analyze && [ -z "$ROOT" ] && systemd-analyze --no-pager cat-config sysctl.d 2>/dev/null |
  grep -E '^ *-?(net|vm|fs|kernel)\.' |
  grep -v -e _key -e secret
section packages
if [ -r "$ROOT/var/lib/dpkg/status" ]; then
  awk '/^Package: / {n = $2} /^Status: / {s = $4} /^Version: / && s == "installed" {print "package", n, $2}' \
    "$ROOT/var/lib/dpkg/status"
elif have rpm; then
  q=rpm
  have setpriv && privileged && q='unprivileged rpm'
  $q -qa --nodigest --nosignature --qf 'package %{NAME} %{VERSION}-%{RELEASE}\n' 2>/dev/null | sort
fi
section programs
set --
for directory in /usr/local/sbin /usr/local/bin /usr/sbin /usr/bin; do
  for name in kubelet containerd containerd-shim-runc-v2 crio runc crun iptables; do
    [ ! -f "$ROOT$directory/$name" ] || set -- "$@" "${directory#/}/$name"
  done
done
[ $# = 0 ] || ! have stat || (cd "$ROOT/" && stat -L -c 'program /%n mode %a, %s bytes' -- "$@")
section units
for link in "$ROOT"/etc/systemd/system/*.wants/*; do
  [ ! -h "$link" ] || echo "unit ${link##*/} enabled"
done
for link in "$ROOT"/etc/systemd/system/*.service; do
  [ ! -c "$link" ] || echo "unit ${link##*/} masked"
done
