# Paths in the latest errors with common errno messages, and their parent directories.
# A stack trace can follow the error.
{
  journalctl -q --no-pager -o cat -n 150 -u {unit.kubelet} -u containerd -u crio
  find "$ROOT"/var/log/pods/kube-system_* -name '*.log' -mmin -6 -exec tail -q -n 40 {} +
} 2>/dev/null | awk '
  match(tolower($0),
      /\/[a-z0-9_.\/-]+[\\"]*:? (no such file|permission denied|operation not permitted|not a directory|is a directory|read-only file|exec format|file exists|too many levels)/) {
    path = substr($0, RSTART, RLENGTH); sub(/[\\": ].*/, "", path)
    if (path ~ /^\/(proc|sys)\// || path in seen) next
    seen[path]; newest[++n] = path
  }
  END {
    for (i = n; i > 0 && i > n - 6; i--)
      for (path = newest[i]; path ~ /^\/.*\//; sub(/\/[^\/]*$/, "", path)) if (!once[path]++) print path
  }' | {
  set --
  while read -r path; do set -- "$@" "$ROOT$path"; done
  [ $# != 0 ] || exit 0
  ls -ld -- "$@" 2>/dev/null
  lsattr -d -- "$@" 2>/dev/null | grep '^[^ ]*[ia]'
  for path; do
    printf 'mount %s ' "$path"
    findmnt -rn -o TARGET,OPTIONS -T "$path" 2>/dev/null || echo
  done | grep -E '[ ,](noexec|ro)(,|$)'
}
true
