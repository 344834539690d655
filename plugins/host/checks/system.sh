show "$ROOT/etc/os-release"
[ -z "$PASSED_OVER" ] || {
  section tools
  printf 'untrusted %s\n' "$PASSED_OVER"
}
section kernel
read -r release 2>/dev/null <"$ROOT/proc/sys/kernel/osrelease" || release=$(uname -r)
printf 'kernel %s\n' "$release"
read -r machine 2>/dev/null <"$ROOT/proc/sys/kernel/arch" || machine=$(uname -m)
printf 'machine %s\n' "$machine"
section cpus
tell() { if [ "$1" = btime ]; then b=$2; else echo "$ROW"; fi; }
rows tell "$(awk '/^processor/ { n++ } /^flags/ && flags == "" { flags = $0 } /^btime / { print }
  /^cpu / && FILENAME ~ /stat$/ { for (i = 2; i <= 9; i++) all += $i; stolen = $9 }
  END { print "cpus", n + 0
    if (flags ~ /sse4_2/ && flags ~ /popcnt/) print "cpu-level 2"; else if (flags ~ / sse2 /) print "cpu-level 1"
    if (all > 0) printf "steal-percent %d\n", stolen * 100 / all }' "$ROOT/proc/cpuinfo" "$ROOT/proc/stat")"
section age
read -r up _ <"$ROOT/proc/uptime"
printf 'uptime %s\n' "$up"
[ -z "$b" ] || {
  stamp b "$b"
  echo "booted $b"
}
z=$(date +%z)
s=${z%????}
h=${z#?}
h=${h%??}
m=${z#???}
number h m
printf 'utc-offset %s%s\n' "${s#+}" "$((h * 3600 + m * 60))"
section name
read -r name <"$ROOT/proc/sys/kernel/hostname"
printf 'host-name %s\n' "$name"
