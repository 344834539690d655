# Compares what is running with what the next start would get.
# Each of these programs can validate its configuration without applying it.
is_used() { [ -f "$2" ] && have "$3" && systemctl -q is-enabled "$1" 2>/dev/null; }

# Only for a program whose configuration cannot name code to load or run.
validate() { # UNIT FILE COMMAND...
  is_used "$@" || return 0
  file=$2
  shift 2
  "$@" "$file" >/dev/null 2>&1 || echo "cannot-start $file ($*)"
}

# A failure counts only if it does not come from a file that root could have read.
validate_unprivileged() { # UNIT FILE COMMAND...
  is_used "$@" || return 0
  file=$2
  shift 2
  error=$(unprivileged "$@" "$file" 2>&1) && return
  if ! unprivileged test -r "$file" 2>/dev/null || is_about_access "$error"; then
    echo "not-validated $file ($*)"
  else
    echo "cannot-start $file ($*)"
  fi
}

is_about_access() {
  case $1 in *'Permission denied'* | *'not permitted'*) return 0 ;; esac
  for path in $(printf '%s\n' "$1" | grep -oE '/[A-Za-z0-9_.@+/-]*[A-Za-z0-9_]' | sort -u | head -n 50); do
    [ ! -e "$path" ] || unprivileged test -r "$path" || return 0
  done
  return 1
}

validate nftables /etc/nftables.conf nft -c -f
validate nftables /etc/sysconfig/nftables.conf nft -c -f
validate iptables /etc/sysconfig/iptables iptables-restore -w --test
validate netfilter-persistent /etc/iptables/rules.v4 iptables-restore -w --test
validate netfilter-persistent /etc/iptables/rules.v6 ip6tables-restore -w --test
# HAProxy may get variables and further files from its unit.
grep -qsF '$' /etc/haproxy/haproxy.cfg || [ -d /etc/haproxy/conf.d ] ||
  validate_unprivileged haproxy /etc/haproxy/haproxy.cfg haproxy -c -f
# -p needs chrony 4.
if have chronyd && chronyd --version | grep -qE 'version ([4-9]|[1-9][0-9])'; then
  validate chrony /etc/chrony/chrony.conf chronyd -p -f
  validate chronyd /etc/chrony.conf chronyd -p -f
fi
# sshd -t runs and loads nothing that its configuration names, and only root can check the host keys.
if have sshd && error=$(! sshd -t 2>&1); then
  case $error in *sshd_config* | *hostkeys*) echo 'cannot-start /etc/ssh/sshd_config (sshd -t)' ;; esac
fi

# A reload rewrites the PID file of sshd, and replaces the worker of HAProxy.
port_row() { [ -n "$(ss -Hltn "sport = :$1")" ] || echo "pending-setting port $1 ($2)"; }
if find /etc/ssh/sshd_config* -type f -newer /run/sshd.pid -printf 'changed %p (sshd)\n' 2>/dev/null | grep .; then
  rows port_row "$(sshd -T 2>/dev/null | sed -n 's/^listenaddress .*:\([0-9]*\)$/\1 sshd_config/p')"
fi
if pids haproxy &&
  changed haproxy "$(printf '%s\n' "$PIDS" | sort -n | tail -n 1)" 1 /etc/haproxy/haproxy.cfg | grep .; then
  rows port_row \
    "$(sed -n 's/^[[:space:]]*bind [^ ]*:\([0-9][0-9]*\)\( .*\)*$/\1 haproxy.cfg/p' /etc/haproxy/haproxy.cfg)"
fi

# systemd breaks an ordering cycle by not starting one of its units.
systemctl show -p Id,After --state active '*' |
  awk -v RS= -F'[ =\n]' '$1 == "Id" { for (i = 4; i <= NF; i++) if ($i != "") print $i, $2 }' | tsort 2>&1 >/dev/null |
  awk 'NF == 2 && n++ < 6 { units = units " " $2 } END { if (n) print "not-enabled" units, "(ordering cycle)" }'

# A container keeps the directory that it mounted, even if the path now leads elsewhere.
volume_row() { # PID DESTINATION SOURCE
  # A network file system may hang, or deny root.
  grep -qsE "^([^ ]+ ){4}$2 .* - (ext[34]|xfs|btrfs|zfs|tmpfs) " "/proc/$1/mountinfo" || return 0
  # shellcheck disable=SC3013 # dash and BusyBox have -ef
  if [ -d "/proc/$1/root$2" ] && [ ! "/proc/$1/root$2" -ef "$3" ]; then echo "moved-volume $3"; fi
  if [ -f "/proc/$1/root$2" ] && [ ! -e "$3" ]; then echo "cannot-start $3 (hostPath)"; fi
  # It also keeps its open files after a chown or chmod, which changes only the ctime, has locked it out of
  # the directory.
  stat -Lc '%u %g %A %Y %Z' "$3" 2>/dev/null | awk -v path="$3" '
    FILENAME != "-" {
      if ($1 == "Uid:") user = $3
      if ($1 ~ /^(Gid|Groups):/) for (i = 2; i <= NF; i++) member[$i]
      next
    }
    user && $5 > $4 && substr($3, $1 == user ? 4 : $2 in member ? 7 : 10, 1) !~ /[xst]/ {
      print "cannot-start", path, "(" $3, $1 ":" $2 ", uid " user ")"
    }' "/proc/$1/status" -
}
rows volume_row \
  "$(grep -sHoE '"destination":"[A-Za-z0-9_./-]+","type":"bind","source":"[A-Za-z0-9_./-]+"' \
    /run/containerd/*.task/k8s.io/*/config.json | awk -F'"' '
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
