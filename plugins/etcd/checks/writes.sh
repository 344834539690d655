{use:etcd-metrics}
[ -e "$m" ] || have etcd || na no-etcd
# 28: curl timed out.
so_far() { (metrics metrics --max-time 2 2>/dev/null) || { [ $? = 28 ] && incomplete failed /metrics; }; }
{ so_far && {
  sleep 1.5 2>/dev/null || sleep 2
  so_far
}; } | awk '
  /^etcd_disk_wal_fsync_duration_seconds_(sum|count) |^etcd_server_proposals_pending / { v[++n] = $2 + 0 }
  END {
    if (n == 6 && v[5] > v[2])
      printf "fsync-now %.1f ms in %d writes\n", (v[4] - v[1]) * 1000 / (v[5] - v[2]), v[5] - v[2]
    if (n == 6 && v[5] == v[2] && v[3] > 0 && v[6] > 0) print "fsync-stuck " v[6] " pending"
    exit !n
  }' || na no-metrics
