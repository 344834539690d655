found=
for directory in "$ROOT/var/log/pods/${TOOL_NAMESPACE:?}_${TOOL_NAME:?}"*/*; do
  [ -d "$directory" ] || continue
  case $found in *" ${directory##*/} "*) continue ;; esac
  found="$found ${directory##*/} "
  podlog "$TOOL_NAMESPACE" "$TOOL_NAME*" "${directory##*/}" 40 "${directory##*/} "
done
[ -n "$found" ] || { echo 'This node has no log of such a pod.' >&2; exit 64; }
