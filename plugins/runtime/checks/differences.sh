[ -n "$(find "$ROOT{path.runtime-settings}" -ctime -1 2>/dev/null)" ] || na not-changed-lately
usual=$(containerd config default) || exit 1
section {path.runtime-settings}
while read -r line; do
  case $line in
  '#'* | '['*) ;;
  *' = '*) case "$usual
" in
    *"$line
"*) ;;
    *) printf '%s\n' "$line" ;;
    esac ;;
  esac
done <"$ROOT{path.runtime-settings}"
