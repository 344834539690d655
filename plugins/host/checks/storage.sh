section holders
there() { [ -e "$ROOT$2" ] && echo "$ROW"; }
rows there "$(awk '
  BEGIN {
    n = split("/ {path.kubernetes} {path.etcd-data} {path.kubelet} {path.runtime-data} /var/lib/containers " \
      "/var/lib/docker /var/log {path.cni-programs}", w, " ")
  }
  {
    for (i = 1; i <= n; i++) {
      m = $2
      if (m == "/" || w[i] == m || index(w[i], m "/") == 1)
        if (length(m) >= length(best[i])) { best[i] = m; kind[i] = $3; how[i] = $4 }
    }
  }
  END {
    for (i = 1; i <= n; i++) if (best[i] != "") print "held", w[i], best[i], kind[i], how[i]
  }' "$ROOT/proc/mounts")"
section block-devices
k=0
for d in "$ROOT"/sys/block/*; do
  n=${d##*/}
  case "$n" in loop* | ram* | sr* | zram* | nbd* | fd*) continue ;; esac
  [ -r "$d/ro" ] || continue
  [ "$k" -lt 60 ] || incomplete limit /sys/block || break
  k=$((k + 1)) r='' s=
  {
    read -r r <"$d/ro"
    read -r s <"$d/device/state"
  } 2>/dev/null
  echo "block-device $n read-only $r state $s"
done
section raid
[ -r "$ROOT/proc/mdstat" ] &&
  awk '/^md/ {m = $1} /\[[U_]+\]/ {print "raid", m, /\[U*_[U_]*\]/ ? "degraded" : "whole"}' "$ROOT/proc/mdstat"
section memory-controllers
for d in "$ROOT"/sys/devices/system/edac/mc/mc[0-9]*; do
  [ -r "$d/ue_count" ] || continue
  r='' s=
  {
    read -r r <"$d/ue_count"
    read -r s <"$d/ce_count"
  } 2>/dev/null
  echo "memory-controller ${d##*/} uncorrected $r corrected $s"
done
section swap-later
while read -r device _ kind how _ || [ -n "$device" ]; do
  case "$kind $device $how" in 'swap #'* | *noauto*) ;; 'swap '*) printf 'swap-later %s fstab\n' "$device" ;; esac
done 2>/dev/null <"$ROOT/etc/fstab"
[ -e "$ROOT/etc/systemd/zram-generator.conf" ] && echo 'swap-later zram zram-generator.conf'
echo 'swap-later-looked yes'
section memory
awk '
  /^MemTotal:/ {t = $2}
  /^HugePages_Total:/ {n = $2}
  /^Hugepagesize:/ {z = $2}
  /^SwapTotal:/ {s = $2}
  /^SwapFree:/ {f = $2}
  /^CommitLimit:/ {l = $2}
  /^Committed_AS:/ {c = $2}
  /^processor/ { cpus++ } FILENAME ~ /loadavg$/ { load = $2 }
  END {
    if (t > 0) { printf "huge-pages-percent %d\n", n * z * 100 / t }
    if (s > 0) printf "swap-used-percent %d\n", (s - f) * 100 / s
    if (cpus > 0) printf "load-per-cpu %.1f\n", load / cpus
  }' "$ROOT/proc/meminfo" "$ROOT/proc/cpuinfo" "$ROOT/proc/loadavg"
