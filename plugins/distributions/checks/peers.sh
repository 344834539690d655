data={path.data}
[ "$data" != /nowhere ] || na no-directory
sed -n 's/^ *"\([][A-Za-z0-9.:-]*:[0-9][0-9]*\)",*$/balanced \1/p' \
  "$ROOT{path.data}/agent/etc/{unit.kubelet}-load-balancer.json" 2>/dev/null
have bridge && bridge fdb show dev flannel.1 2>/dev/null | sed -n 's/.*dst \([0-9a-f.:]*\) .*/tunnel \1/p'
true
