setting dir staticPodPath: "$ROOT{path.kubelet-config}"
dir=${dir:-{path.manifests}}
section listing
echo "directory $dir"
if [ -d "$ROOT$dir" ]; then
  set --
  for f in "$ROOT$dir"/* "$ROOT$dir"/.[!.]*; do [ -e "$f" ] && set -- "$@" "${f##*/}"; done
  if ! have stat; then
    for f; do echo "file - - - - $f"; done
  elif [ $# -gt 0 ]; then
    (cd -- "$ROOT$dir" && exec stat -c 'file %Y %s %a %F %n' -- "$@")
  fi 2>/dev/null
else
  echo "missing $dir"
fi
show "$ROOT$dir"/*
