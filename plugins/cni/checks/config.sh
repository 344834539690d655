{use:containerd-settings}
dir=
named() {
  case $1$2$3 in
  conf_dir=[\"\']*) [ -n "$dir" ] || {
    dir=${ROW#*[\"\']}
    dir=${dir%%[\"\']*}
  } ;;
  esac
}
have containerd && containerd_settings && rows named "$dump"
[ -n "$dir" ] || [ ! -d "$ROOT/etc/crio" ] ||
  dir=$(cat "$ROOT"/etc/crio/crio.conf "$ROOT"/etc/crio/crio.conf.d/*.conf 2>/dev/null |
    sed -n 's/^[[:space:]]*network_dir *= *"\([^"]*[^"/]\)\/*".*/\1/p' | tail -n 1)
[ -n "$dir" ] || dir={path.cni-config}
section listing
echo "directory $dir"
if [ -d "$ROOT$dir" ]; then
  set --
  for f in "$ROOT$dir"/*; do [ -e "$f" ] && set -- "$@" "${f##*/}"; done
  if ! have stat; then
    for f; do echo "file - - - $f"; done
  elif [ $# -gt 0 ]; then
    (cd -- "$ROOT$dir" && exec stat -c 'file %Y %s %a %n' -- "$@")
  fi 2>/dev/null
else
  echo "missing $dir"
fi
[ "$dir" = {path.cni-config} ] ||
  for f in "$ROOT"{path.cni-config}/*; do [ -e "$f" ] && echo "elsewhere ${f#"$ROOT"}"; done
for f in "$ROOT$dir"/*.conflist "$ROOT$dir"/*.conf "$ROOT$dir"/*.json; do
  case $f in *kubeconfig*) continue ;; esac
  [ -f "$f" ] && show "$f"
done
true
