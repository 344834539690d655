{use:containerd-settings}
dirs=
named() {
  case $1$2 in bin_dir= | bin_dirs=) ;; *) return ;; esac
  set -f
  IFS="[]\"', "
  for d in ${ROW#*=}; do dirs=$dirs${d:+ $d}; done
  unset IFS
}
have containerd && containerd_settings && rows named "$dump"
[ -n "$dirs" ] || [ ! -d "$ROOT/etc/crio" ] ||
  dirs=$(cat "$ROOT"/etc/crio/crio.conf "$ROOT"/etc/crio/crio.conf.d/*.conf 2>/dev/null |
    sed -n '/^[[:space:]]*plugin_dirs *=/,/\]/p' | sed 's/.*=//; s/#.*//' | tr -d '[]",' | tr '\n' ' ')
own={path.cni-programs}
[ -n "$dirs" ] || [ "$own" = /opt/cni/bin ] || [ ! -d "$ROOT$own" ] || dirs=$own
seen=' '
set -f
for d in $dirs /opt/cni/bin /usr/lib/cni /usr/libexec/cni; do
  case $seen in *" $d "*) continue ;; esac
  seen="$seen$d "
  [ -d "$ROOT$d" ] || {
    echo "missing $d"
    continue
  }
  echo "directory $d"
  set +f
  set -- "$ROOT$d"/*
  set -f
  for f; do
    [ -f "$f" ] || continue
    if [ -x "$f" ] && [ -s "$f" ]; then echo "program ${f#"$ROOT"}"; else echo "unusable ${f#"$ROOT"}"; fi
  done
done
first=
set +f
for f in "$ROOT"{path.cni-config}/*; do
  case $f in
  *.conf | *.conflist | *.json)
    first=${f##*/}
    break
    ;;
  esac
done
[ -n "$first" ] || exit 0
set -f
types=$(awk '{ text = text $0 }
  END { gsub(/"policy"[ \t\r]*:[ \t\r]*[{][^}]*[}]/, "", text)
    while (match(text, /"type"[ \t\r]*:[ \t\r]*"[A-Za-z0-9._-]+"/)) {
      type = substr(text, RSTART, RLENGTH - 1); text = substr(text, RSTART + RLENGTH); sub(/.*"/, "", type)
      if (!told[type]++) print type
    } }' 2>/dev/null <"$ROOT{path.cni-config}/$first")
case $types in ?*) echo "main ${types%%"$NL"*}" ;; esac
for t in $types; do
  where=
  asked=
  for d in $seen; do [ -f "$ROOT$d/$t" ] && where=$d; done
  for d in $dirs; do [ -f "$ROOT${d%/}/$t" ] && asked=1; done
  if [ -z "$where" ]; then
    echo "nowhere $t"
  elif [ -n "$dirs" ] && [ -z "$asked" ]; then
    echo "outside $where/$t"
    echo "found $t $where"
  else
    echo "found $t $where"
  fi
done
there=false
for d in ${dirs:-$seen}; do [ -f "$ROOT${d%/}/loopback" ] && there=true; done
$there && echo "loopback-missing false" || echo "loopback-missing true"
