{use:certificate-context}

certs "$ROOT{path.ca-cert}"
fields() {
  exec grep -E \
    '^ *(- )?(server|certificate-authority|certificate-authority-data|client-certificate|client-certificate-data|tls-server-name|proxy-url|command|as|current-context|user|name):' "$@"
}
own() { case $ROW in "$f":*) printf '%s\n' "${ROW#"$f":}" ;; esac }
set -- "$ROOT"{path.kubernetes}/*.conf "$ROOT"/root/.kube/config
all=$(fields -s -H "$@")
for f; do
  [ -r "$f" ] || continue
  section "${f#"$ROOT"}"
  rows own "$all"
done
for d in "$ROOT"/home/*/; do
  f=${d}.kube/config
  [ -f "$f" ] || continue
  section "${f#"$ROOT"}"
  theirs "$d" head -c 65536 "$f" | fields -
done
:
