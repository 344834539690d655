section mounts
mounted() { case $3 in cgroup | cgroup2) printf '%s\n' "$ROW" ;; esac }
recall mounts cat "$ROOT/proc/mounts"
rows mounted "$mounts"
show "$ROOT/proc/cgroups" "$ROOT/sys/fs/cgroup/cgroup.controllers"
section command-line
read -r words <"$ROOT/proc/cmdline"
set -f
for w in $words; do case $w in cgroup* | systemd.unified* | swapaccount* | psi*) printf '%s\n' "$w" ;; esac done
