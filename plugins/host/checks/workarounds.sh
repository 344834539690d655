# A record has the line "fix ID TITLE", and traces of the change: "has|lacks|absent TEXT file PATH" or
# "has|lacks TEXT api [NAMESPACE/]KIND/NAME FORMAT". What cannot be read counts as unchanged.
field() {
  operand "$1" && case $2 in jsonpath*) ;; *) return 1 ;; esac || return
  case $1 in */*/*) set -- "${1#*/}" "$2" "${1%%/*}" ;; *) set -- "$1" "$2" default ;; esac
  kubectl --kubeconfig "$ROOT{path.admin-kubeconfig}" --cache-dir=/dev/null --request-timeout=4s \
    -n "$3" get "$1" -o "$2" 2>&1
}
holds() {
  if [ "$3" = api ]; then
    now=$(field "$4" "$5") || case $now in *'(NotFound)'*) return 1 ;; *) return 0 ;; esac
  else
    set -- "$1" "$2" "$ROOT$4${5:+ $5}"
    [ "$1" != absent ] || {
      [ ! -e "$3" ]
      return
    }
    now=$(tr -d '\0' 2>/dev/null <"$3")
  fi
  now=$NL$(printf '%s\n' "$now" | tr -d " \t\r\"',")$NL
  case $1:$now in has:*"$NL$2$NL"*) ;; has:* | lacks:*"$2"*) return 1 ;; esac
}
for record in "$ROOT"/var/lib/gordian/workarounds/* "$ROOT"/run/gordian/workarounds/*; do
  [ -f "$record" ] || continue
  {
    read -r _ id title && state='is in place' object=
    while read -r test text kind source format; do
      state='was undone'
      if holds "$test" "$text" "$kind" "$source" "$format" </dev/null; then
        state='is in place' object=" ($source)"
        break
      fi
    done
  } <"$record"
  run=$(grep -lF -- "${record##*/}" "$ROOT"/var/lib/gordian/fixes/*/plan.json 2>/dev/null)
  run=${run%/*}
  run=${run##*/}
  printf '%s: %s %s, run %s: %s\n' "${record#"$ROOT"}" "$id$object" "$state" "${run:-ID}" "$title"
done
