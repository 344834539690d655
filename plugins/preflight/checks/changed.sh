booted=$(awk '$1 == "btime" { print $2 }' /proc/stat)
# changed NAME PID SECONDS FILE...: prints the files that were modified more than SECONDS after the process started.
changed() {
  read -r status <"/proc/$2/stat" || return
  owner=$1 slack=$3
  shift 3
  stat -Lc '%Z %n' -- "$@" 2>/dev/null |
    awk -v name="$owner" -v status="${status##*) }" -v booted="$booted" -v slack="$slack" '
      BEGIN { split(status, field, " ") } $1 > booted + field[20] / 100 + slack { print "changed", $2, "(" name ")" }'
}
