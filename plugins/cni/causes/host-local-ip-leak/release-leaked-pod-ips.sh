set -e
live=$(crictl pods -q --no-trunc 2>/dev/null || ctr -n k8s.io containers ls -q)
[ -n "$live" ]
for f in /var/lib/cni/networks/*/[0-9]*; do
  [ -n "$(find "$f" -type f -mmin +10 2>/dev/null)" ] || continue
  id=$(head -n 1 "$f" | tr -d '\r')
  if ! echo "$live" | grep -qxF -e "$id"; then
    to=$KEEP/leases/$(basename "$(dirname "$f")")
    mkdir -p "$to"
    mv "$f" "$to/"
  fi
done
find "$KEEP/leases" -type f | wc -l
