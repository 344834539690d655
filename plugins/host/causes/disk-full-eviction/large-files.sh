size=0 free=0 used=0 mount=
fullest() {
  percent=${5%\%}
  number percent
  [ "$percent" -le "$used" ] || size=$2 free=$4 used=$percent mount=$6
}
rows fullest "$(df -Pk "$ROOT/" "$ROOT{path.kubelet}" "$ROOT{path.runtime-data}" "$ROOT/var/log" 2>/dev/null)"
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
  printf '%s %s takes %s MB (%s%%) of %s, which is %s%% full and would have %s%% free without it\n' "$kind" "$path" \
    $((blocks / 2048)) $((blocks * 50 / size)) "$mount" "$used" $(((free + blocks / 2) * 100 / size))
}
# The usual places come first, because the whole disk may take too long.
rows file "$({
  search 3 "$ROOT/var/log" "$ROOT/var/crash" "$ROOT/var/lib/systemd/coredump"
  search 5 "$mount"
} | sort -k 1,1nr -k 4 | uniq | head -n 8)"
