{use:tool-scope}
case " $system_namespaces " in
*" ${TOOL_NAMESPACE:?} "*) ;;
*) may_read_applications || refuse "$TOOL_APPLICATION_DATA" ;;
esac
found=
for directory in "$ROOT/var/log/pods/${TOOL_NAMESPACE:?}_${TOOL_NAME:?}"*/*; do
  [ -d "$directory" ] || continue
  pod=${directory%_*} container=${directory##*/}
  pod=${pod##*_}
  case $found in *" $pod/$container "*) continue ;; esac
  found="$found $pod/$container "
  podlog "$TOOL_NAMESPACE" "$pod" "$container" 40 "$pod/$container "
done
[ -n "$found" ] || {
  echo 'This node has no log of such a pod.' >&2
  exit 64
}
