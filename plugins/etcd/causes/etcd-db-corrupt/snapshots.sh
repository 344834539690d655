# Newest first. Unlike a live database, a saved snapshot is a multiple of 512 bytes plus its SHA-256.
# The recovery verifies the checksum.
set --
for d in /root /var/backups /var/backup /backup /backups /opt /srv /data /var/lib/etcd-backup /var/lib/etcd-backups \
  /var/lib/gordian/fixes; do
  [ ! -d "$ROOT$d" ] || set -- "$@" "$ROOT$d"
done
[ $# -gt 0 ] || exit 0
find "$@" -xdev -maxdepth 3 -type f -user root -size +16k \( -name '*.db' -o -name '*snap*' -o -name '*etcd*' \) \
  -exec stat -c '%s %y %n' {} + 2>/dev/null |
  awk 'NF == 5 && $1 % 512 == 32 { print "snapshot", $2, substr($3, 1, 5), $5 }' | sort -r | head -n 8
