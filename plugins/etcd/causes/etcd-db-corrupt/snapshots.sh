# Newest first. Unlike a live database, a saved snapshot is a multiple of 512 bytes plus its SHA-256.
# The recovery verifies the checksum.
set --
# k3s and RKE2 save theirs next to the data directory.
for d in /root /var/backups /var/backup /backup /backups /opt /srv /data /var/lib/etcd-backup /var/lib/etcd-backups \
  /var/lib/gordian/fixes "$(dirname "{path.etcd-data}")/snapshots"; do
  [ ! -d "$ROOT$d" ] || set -- "$@" "$ROOT$d"
done
[ $# -gt 0 ] || exit 0
# A slow directory must end the search, and not make the diagnosis incomplete.
found=$(timeout 6 find "$@" -xdev -maxdepth 3 -type f -user root -size +16k \
  \( -name '*.db' -o -name '*snap*' -o -name '*etcd*' \) -exec stat -c '%s %y %n %Y' {} + 2>/dev/null)
[ $? -gt 1 ] || for d; do printf 'searched %s\n' "${d#"$ROOT"}"; done
# The time of an uploaded file may be that of any earlier copying. Its directory says when it was uploaded.
printf '%s\n' "$found" | awk 'NF == 6 && $5 ~ /\/uploaded\.db$/ { print "snapshot age unknown", $5, "bytes", $1 }' |
  sort -r | head -n 2
printf '%s\n' "$found" | awk 'NF == 6 && $1 % 512 == 32 && $5 !~ /\/uploaded\.db$/ {
  print "snapshot", $2, substr($3, 1, 5), $5, "bytes", $1, "time", $6 }' | sort -r | head -n 8
