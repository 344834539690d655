{use:knock}
size() {
  kb=$(du -sk "$2" 2>/dev/null)
  kb=${kb%%[!0-9]*}
  echo "datastore $1 ${kb:-0} kB"
}
# Print and use only the endpoint host and port: credentials precede them and may also follow them.
reach() {
  case $v in
  mysql://*) kind=MySQL port=3306 ;;
  postgres*://*) kind=PostgreSQL port=5432 ;;
  http*) kind=etcd port=2379 ;;
  *)
    echo 'datastore other elsewhere'
    return
    ;;
  esac
  echo "datastore $kind elsewhere"
  v=${v#*://}
  case $v in *\?*@* | *,*:*//*) return ;; esac
  v=${v##*@}
  v=${v#tcp\(}
  v=${v%%[/?\)]*}
  case $v in '' | *[!A-Za-z0-9.:-]* | *:*[!0-9]*) return ;; *:*) ;; *) v=$v:$port ;; esac
  have curl || return
  knock "$v"
  echo "endpoint $v $state"
}
data={path.data}
if [ "$data" != /nowhere ] && option v datastore-endpoint DATASTORE_ENDPOINT && [ "${v#sqlite:}" = "$v" ]; then
  reach
elif [ -d "$ROOT{path.etcd-data}/member" ]; then
  size etcd "$ROOT{path.etcd-data}"
elif [ -f "$ROOT{path.sqlite}" ]; then
  size SQLite "$ROOT{path.sqlite}"
elif [ -d "$ROOT{path.dqlite}" ]; then
  size dqlite "$ROOT{path.dqlite}"
  grep -E '^[- ] (Address|Role):' "$ROOT{path.dqlite}/cluster.yaml"
else
  na no-datastore-here
fi
true
