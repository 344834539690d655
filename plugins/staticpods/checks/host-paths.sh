m=$ROOT{path.manifests}
[ -d "$m" ] || na no-directory
look() {
  s=other
  [ -f "$ROOT$1" ] && s=file
  [ -d "$ROOT$1" ] && s=directory
  [ -S "$ROOT$1" ] && s=socket
  [ -e "$ROOT$1" ] || s=absent
  echo "host-path ${ROW#* * } $1 $2 $s"
}
set --
for f in "$m"/*.yaml; do [ -f "$f" ] && [ -r "$f" ] && set -- "$@" "$f"; done
rows look "$(awk '
  function tell() { if (in_it && p != "" && !told[p, t, c]++) print p, (t == "" ? "-" : t), c; in_it = 0 }
  FNR == 1 { tell(); c = FILENAME; sub(/.*\//, "", c); sub(/[.]yaml$/, "", c) }
  { gsub(/["\047\r]/, "") }
  /^ *(- )?hostPath: *$/ { tell(); in_it = 1; p = t = ""; next }
  in_it && /^ *path: / { p = $2; next } in_it && /^ *type: / { t = $2; next }
  { tell() } END { tell() }' "$@")"
true
