{use:etcd-metrics}
[ -e "$m" ] || [ -e "$ROOT{path.etcd-server-cert}" ] || [ -e "$ROOT{path.etcd-data}/member" ] || have etcd || na no-etcd
# Without a metrics port, the client port serves the same data.
client=$ROOT{path.etcd-health-client}
if [ -e "$client.crt" ]; then
  [ -r "$client.key" ] || na no-rights
  # shellcheck disable=SC2034 # metrics reads them
  u=https://127.0.0.1:2379 cert=$client.crt kf=$client.key
fi
# Metrics need neither a quorum nor the disk. If the process cannot even serve them, do not wait for it again.
number PACE
section metrics
all=$(metrics metrics --max-time $((2 * PACE)) 2>/dev/null)
code=$?
printf '%s\n' "$all" |
  grep -E '^(etcd_server_(has_leader|is_leader|is_learner|quota_backend_bytes|leader_changes_seen_total|slow_apply_total|slow_read_indexes_total|proposals_(pending|failed_total)|version|health_failures|heartbeat_send_failures_total)|etcd_mvcc_db_total_size|etcd_disk_(wal_fsync|backend_commit)_duration_seconds|etcd_network_peer_round_trip_time_seconds_bucket|process_start_time_seconds|process_(open|max)_fds|process_resident_memory_bytes)' &&
  limit=5 || limit=1
section health
ask() {
  said=$(metrics "$1" --max-time "$limit" -w '\n# http %{http_code}\n' 2>&1)
  printf '%s\n' "$said"
}
ask health
# If the member does not respond at all, that is the result.
case $code:$said in 0:*) ;; *'"health"'*) incomplete failed /metrics ;; esac
# The other two show which part is failing.
case $limit$said in
*'"health":"true"'* | 1*'# http 000'*) ;;
*)
  section readyz
  ask 'readyz?verbose'
  section serializable
  ask 'health?serializable=true'
  ;;
esac
:
