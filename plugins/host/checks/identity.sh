for f in "$ROOT"/etc/machine-id "$ROOT"/sys/class/dmi/id/product_uuid; do
  [ -r "$f" ] || continue
  printf '%s %.32s\n' "${f#"$ROOT"}" "$(awk '{ gsub(/[ -]/, ""); printf "%s", tolower($0) }' "$f" | sha256sum)"
done
for f in "$ROOT"/sys/class/net/*/address; do
  [ -e "${f%/address}/device" ] || continue
  printf 'mac %.32s\n' "$(sha256sum <"$f")"
done
# Clones boot separately. Containers share the boot ID, but not the start time of their first process.
if [ -z "$ROOT" ] && boot=$(grep -h . /proc/sys/kernel/random/boot_id) && read -r status </proc/1/stat; then
  # shellcheck disable=SC2086 # the numbers after the name
  set -- ${status##*) }
  echo "boot ${boot%%-*}-${20-}"
fi
