# Compares what is running with what the next start would get.
# Each of these programs can validate its configuration without applying it.
validate() { # UNIT FILE COMMAND...
  unit=$1 file=$2; shift 2
  [ -f "$file" ] && have "$1" && systemctl -q is-enabled "$unit" 2>/dev/null || return 0
  "$@" "$file" >/dev/null 2>&1 || echo "cannot-start $file ($*)"
}
requires nft iptables-restore ip6tables-restore haproxy chronyd
validate nftables /etc/nftables.conf nft -c -f
validate nftables /etc/sysconfig/nftables.conf nft -c -f
validate iptables /etc/sysconfig/iptables iptables-restore -w --test
validate netfilter-persistent /etc/iptables/rules.v4 iptables-restore -w --test
validate netfilter-persistent /etc/iptables/rules.v6 ip6tables-restore -w --test
# HAProxy may get variables and further files from its unit.
grep -qsF '$' /etc/haproxy/haproxy.cfg || [ -d /etc/haproxy/conf.d ] || validate haproxy /etc/haproxy/haproxy.cfg haproxy -c -f
# -p needs chrony 4.
if have chronyd && chronyd --version | grep -qE 'version ([4-9]|[1-9][0-9])'; then
  validate chrony /etc/chrony/chrony.conf chronyd -p -f
  validate chronyd /etc/chrony.conf chronyd -p -f
fi
if have sshd && error=$(! sshd -t 2>&1); then case $error in *sshd_config* | *hostkeys*) echo 'cannot-start /etc/ssh/sshd_config (sshd -t)' ;; esac; fi

# A reload rewrites the PID file of sshd, and replaces the worker of HAProxy.
port_row() { [ -n "$(ss -Hltn "sport = :$1")" ] || echo "pending-setting port $1 ($2)"; }
if find /etc/ssh/sshd_config* -type f -newer /run/sshd.pid -printf 'changed %p (sshd)\n' 2>/dev/null | grep .; then
  rows port_row "$(sshd -T 2>/dev/null | sed -n 's/^listenaddress .*:\([0-9]*\)$/\1 sshd_config/p')"
fi
if pids haproxy && changed haproxy "$(printf '%s\n' "$PIDS" | sort -n | tail -n 1)" 1 /etc/haproxy/haproxy.cfg | grep .; then
  rows port_row "$(sed -n 's/^[[:space:]]*bind [^ ]*:\([0-9][0-9]*\)\( .*\)*$/\1 haproxy.cfg/p' /etc/haproxy/haproxy.cfg)"
fi

# systemd breaks an ordering cycle by not starting one of its units.
systemctl show -p Id,After --state active '*' | awk -v RS= -F'[ =\n]' '$1 == "Id" { for (i = 4; i <= NF; i++) if ($i != "") print $i, $2 }' | tsort 2>&1 >/dev/null |
  awk 'NF == 2 && n++ < 6 { units = units " " $2 } END { if (n) print "not-enabled" units, "(ordering cycle)" }'

# A container keeps the directory that it mounted, even if the path now leads elsewhere.
volume_row() { # PID DESTINATION SOURCE
  # A network file system may hang, or deny root.
  grep -qsE "^([^ ]+ ){4}$2 .* - (ext[34]|xfs|btrfs|zfs|tmpfs) " "/proc/$1/mountinfo" || return 0
  # shellcheck disable=SC3013 # dash and BusyBox have -ef
  if [ -d "/proc/$1/root$2" ] && [ ! "/proc/$1/root$2" -ef "$3" ]; then echo "moved-volume $3"; fi
  if [ -f "/proc/$1/root$2" ] && [ ! -e "$3" ]; then echo "cannot-start $3 (hostPath)"; fi
  # It also keeps its open files after a chown or chmod, which changes only the ctime, has locked it out of the directory.
  stat -Lc '%u %g %A %Y %Z' "$3" 2>/dev/null | awk -v path="$3" '
    FILENAME != "-" { if ($1 == "Uid:") user = $3; if ($1 ~ /^(Gid|Groups):/) for (i = 2; i <= NF; i++) member[$i]; next }
    user && $5 > $4 && substr($3, $1 == user ? 4 : $2 in member ? 7 : 10, 1) !~ /[xst]/ { print "cannot-start", path, "(" $3, $1 ":" $2 ", uid " user ")" }' "/proc/$1/status" -
}
rows volume_row "$(grep -sHoE '"destination":"[A-Za-z0-9_./-]+","type":"bind","source":"[A-Za-z0-9_./-]+"' /run/containerd/*.task/k8s.io/*/config.json | awk -F'"' '
  $12 ~ /^\/(proc|sys|dev|run)(\/|$)|\/(pods|sandboxes|containers)\// { next }
  { sub(/config.json:$/, "init.pid", $1); if ((getline pid <$1) > 0) print pid, $4, $12; close($1) }')"

# Running containers do not need their shim or runc on disk.
program_row() { [ -x "$1" ] || have "${1##*/}" || echo "cannot-start $1 (containerd)"; }
rows program_row "$({
  awk 1 /run/containerd/*.task/k8s.io/*/shim-binary-path
  grep -sqF BinaryName {path.runtime-config} && pids containerd && containerd config dump | tr -d "\"'" | awk '
    $1 == "default_runtime_name" { runtime = $3 } /^ *\[/ { table = $1 }
    $1 == "BinaryName" && index(table, "runtimes." runtime ".") { print (NF > 2 ? $3 : "runc") }'
} 2>/dev/null | sort -u)"
