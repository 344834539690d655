section layout
for f in {path.manifests}/etcd.yaml {path.etcd-server-cert} /etc/etcd/etcd.conf /etc/etcd.env; do
  if [ -e "$ROOT$f" ]; then echo "present $f"; else echo "absent $f"; fi
done
section data
{use:flag-paths}
# shellcheck disable=SC2034 # path_on_node reads it
FLAG_PATHS=$(flag_paths "$ROOT{path.manifests}/etcd.yaml")
setting d --data-dir= "$ROOT{path.manifests}/etcd.yaml" || setting d ETCD_DATA_DIR= "$ROOT{path.etcd-settings}"
path_on_node --data-dir && d=$FOUND
d=${d:-{path.etcd-data}}
# Only root can look into the data directory.
if [ -e "$ROOT$d/member" ]; then
  echo "present $d/member"
elif [ -x "$ROOT$d" ] || privileged; then
  echo "absent $d/member"
fi
bare() { printf '%s\n' "${ROW%%"$ROOT"/*}/${ROW#*"$ROOT"/}"; }
rows bare "$(ls -ldn -- "$ROOT$d" "$ROOT$d/member/snap/db" "$ROOT$d/member/wal" 2>/dev/null)"
if have systemctl; then
  section unit
  systemctl show etcd.service \
    -p LoadState,ActiveState,SubState,NRestarts,ExecMainStatus,ActiveEnterTimestamp,ExecMainStartTimestamp,UnitFileState 2>/dev/null
fi
show "$ROOT{path.manifests}/etcd.yaml" "$ROOT{path.etcd-settings}"
