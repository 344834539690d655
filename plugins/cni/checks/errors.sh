have journalctl || na no-journal
lately=$(journalctl -q -u {unit.kubelet} --since=-40s -o cat --no-pager) || exit 1
# last NAME SECONDS MESSAGE ERROR: counts the kubelet's messages that start with MESSAGE and contain ERROR.
# A tenant's text can follow within a write, so only its first line counts.
last() {
  case $lately in
  *[Pp]lugin* | *'cni config'*) ;;
  *)
    echo "$1 0"
    return
    ;;
  esac
  printf '%s ' "$1"
  journalctl -q -u {unit.kubelet} --since="-$2s" -o short-iso-precise --no-pager 2>/dev/null |
    awk -v message="^($3)" -v error="$4" '!seen[$1]++ && sub(/^[^]]*\]: [EW][^]]*\] "?/, "") &&
      $0 ~ message && $0 ~ error { n++ }
      END { print n + 0 }'
}
# This count proves causes, so it excludes the errors of a sandbox: they quote the settings of its pod.
last not-ready 20 'Container runtime network not ready' \
  'NetworkPluginNotReady|cni plugin not initialized|cni config uninitialized'
last program-missing 40 'RunPodSandbox|Error (validating|adding)' 'failed to find plugin'
setting dir 'conf_dir =' "$ROOT{path.runtime-config}"
[ -n "$dir" ] || dir={path.cni-config}
dir=$ROOT$dir
newest=0
clock
now=$NOW
set --
for f in "$dir"/*.conf "$dir"/*.conflist "$dir"/*.json; do [ -f "$f" ] && set -- "$@" "$f"; done
for t in $(stat -c %Z -- "$@" 2>/dev/null); do [ "$t" -le "$newest" ] || newest=$t; done
number now newest
[ "$newest" -gt 0 ] || exit 0
echo "config-age $((now - newest))"
# proc_pid_stat(5): field 22 is the start time, in hundredths of a second since boot.
pids containerd && read -r fields <"$ROOT/proc/${PIDS%%"$NL"*}/stat" &&
  IFS=. read -r up _ <"$ROOT/proc/uptime" || exit 0
began() { start=${20}; }
rows began "${fields##*) }"
number start up || exit 0
if [ $((up - start / 100)) -gt $((now - newest)) ]; then
  echo 'watched-since before'
else
  echo 'watched-since after'
fi
