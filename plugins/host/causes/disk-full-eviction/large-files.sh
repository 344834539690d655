size=0 free=0 used=0 mount=
fullest() {
  percent=${5%\%}
  number percent
  [ "$percent" -le "$used" ] || size=$2 free=$4 used=$percent mount=$6
}
# Space on another disk does not bring etcd back.
rows fullest "$(df -Pk "$ROOT{path.etcd-data}" 2>/dev/null)"
if [ "$used" -lt 99 ]; then
  used=0
  rows fullest "$(df -Pk "$ROOT/" "$ROOT{path.kubelet}" "$ROOT{path.runtime-data}" "$ROOT/var/log" 2>/dev/null)"
fi
number size free used
if [ "$used" -lt 80 ] || [ "$size" = 0 ]; then na enough-space; fi
device=$(stat -c %d "$mount")
# Only plain names: any account can create a file. Pods name the files in their own volumes, so those are skipped.
search() {
  limit=$1
  shift
  timeout "$limit" find "$@" -xdev \( -path "$ROOT{path.kubelet}/pods" -o -path "$ROOT{path.runtime-data}" \) -prune \
    -o -type f -size +$((size / 100))k ! -path '*[!A-Za-z0-9_@%+=:./-]*' -exec stat -c '%b %d %h %n' {} \; 2>/dev/null
}
# The API server may be down, so its settings are read too. The path can be the next item of a list.
api_logs=$({
  for pid in $(processes kube-apiserver); do cat "$ROOT/proc/$pid/cmdline"; done
  cat "$ROOT{path.manifests}"/kube-apiserver* "$ROOT{path.written-manifests}"/kube-apiserver* "$ROOT{path.config}" \
    "$ROOT{path.config}".d/* "$ROOT/etc/systemd/system/{unit.kubelet}.service" \
    "$ROOT/etc/systemd/system/kube-apiserver.service" "$ROOT/var/snap/microk8s/current/args/kube-apiserver"
} 2>/dev/null | tr -cs 'A-Za-z0-9_@%+./-' '\n' | awk '
  wanted && !/^(-|value)$/ { print; wanted = 0 }
  /audit-log-path$/ { print "-"; wanted = 1 }')
# That path is in its container, and a mount of a single file can rename it.
mounted_logs=
[ -z "$api_logs" ] || mounted_logs=$(cat "$ROOT{path.manifests}"/kube-apiserver* 2>/dev/null |
  tr -cs 'A-Za-z0-9_@%+./-' '\n' | awk 'last == "path" && /^\// { print } { last = $0 }')
auditd_log=$(sed -n 's/^[[:space:]]*log_file[[:space:]]*=[[:space:]]*//p' "$ROOT/etc/audit/auditd.conf" 2>/dev/null)
# Directories differ between a container and the node, so only names are compared. Rotation appends to a name, or puts
# a date before its extension.
is_audit_log() {
  case $1 in *[Aa][Uu][Dd][Ii][Tt]*) return 0 ;; */kube-system_kube-apiserver-*) [ -z "$api_logs" ] || return 0 ;; esac
  for known in $api_logs $mounted_logs $auditd_log; do
    case $known in /*) [ ! -d "$ROOT$known" ] || continue ;; esac
    for name in "$known" "$(readlink -f "$ROOT/$known")"; do
      name=${name##*/}
      case ${1##*/} in "${name:-/}" | "${name:-/}"[.-]* | "${name%.*}"[.-][0-9]*) return 0 ;; esac
    done
  done
  # A copy, or the log of an earlier setting.
  theirs "$ROOT${1%/*}" timeout 1 head -c 65536 "$ROOT$1" 2>/dev/null |
    case $1 in *.gz) gzip -dc 2>/dev/null ;; *) cat ;; esac |
    grep -aqE '"auditID\\?":|AUDIT: id="|^(node=[^ ]+ )?type=[A-Z_]+ msg=audit\('
}
file() {
  blocks=$1 path=${4#"$ROOT"}
  number blocks
  [ "$2" = "$device" ] || return 0
  case $path in
  # Unsent log buffers, and the segments of databases and queues, are data whatever their names.
  *buffer* | */[0-9][0-9][0-9][0-9][0-9][0-9]*.log | *-bin.* | */wal/* | */pos/*) kind=data ;;
  /var/log/*.log | /var/log/*.log[.-][0-9]* | /var/log/*.log.gz | /var/log/*.log.old | /var/log/syslog* | \
    /var/log/messages* | /var/log/*_log | /var/lib/docker/containers/*-json.log) kind=log ;;
  /var/crash/core* | /var/crash/*.crash | /var/crash/*/vmcore | /var/crash/*/dump.[0-9]* | /core | /core.[0-9]* | \
    /var/lib/systemd/coredump/core.* | /var/lib/apport/coredump/core.*) kind=dump ;;
  *) kind=data ;;
  esac
  [ "$3" = 1 ] || kind=data
  if [ "$kind" = log ] && is_audit_log "$path"; then kind=audit; fi
  printf '%s %s takes %s MB (%s%%) of %s, which is %s%% full and would have %s%% free without it\n' "$kind" "$path" \
    $((blocks / 2048)) $((blocks * 50 / size)) "$mount" "$used" $(((free + blocks / 2) * 100 / size))
}
# The usual places come first, because the whole disk may take too long.
rows file "$({
  search 3 "$ROOT/var/log" "$ROOT/var/crash" "$ROOT/var/lib/systemd/coredump"
  search 5 "$mount"
} | sort -k 1,1nr -k 4 | uniq | head -n 8)"
