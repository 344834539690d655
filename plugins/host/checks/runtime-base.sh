section file-systems
for p in containerd containers docker; do
  [ -d "$ROOT/var/lib/$p" ] || continue
  t=$(stat -f -c %T "$ROOT/var/lib/$p" 2>/dev/null)
  [ -n "$t" ] && printf 'file-system /var/lib/%s %s\n' "$p" "$t"
  [ "$t" = xfs ] && have xfs_info &&
    printf 'xfs /var/lib/%s %s\n' "$p" "$(xfs_info "$ROOT/var/lib/$p" 2>/dev/null | grep -o 'ftype=[01]')"
done
section runc
have runc && runc --version 2>&1
:
