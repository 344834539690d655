for f in "$KEEP"/leases/*/*; do
  to=/var/lib/cni/networks/$(basename "$(dirname "$f")")
  [ ! -f "$f" ] || [ -e "$to/$(basename "$f")" ] || mv "$f" "$to/" || exit
done
