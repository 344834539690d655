[ -d "$ROOT{path.kubernetes}" ] || [ -n "$LAYOUT" ] || na no-such-file
printf %s "$LAYOUT"
data={path.data}
[ "$data" = /nowhere ] || printf '%s\n' "data in $data" "service {unit.kubelet}"
show "$ROOT{path.config}" "$ROOT{path.config}".d/*.yaml "$ROOT{path.kubernetes}/registries.yaml"
