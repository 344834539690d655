section programs
k=0
untracked=
tasks=
for t in "$ROOT"{path.runtime-state}/io.containerd.runtime.v2.task/*/*; do
  [ -e "$t" ] && operand "${t##*/}" && tasks=$tasks${t##*/}$NL
done
has_task() {
  for t in $tasks; do case $1 in *"-id$t-"*) return 0 ;; esac done
  return 1
}
pids kubelet containerd dockerd crio containerd-shim
for p in $PIDS; do
  d="$ROOT/proc/$p"
  { read -r n <"$d/comm"; } 2>/dev/null || continue
  if [ "$n" = containerd-shim ]; then
    [ "$k" -lt 400 ] || incomplete limit containerd-shim || continue
    # The shell drops the separators between arguments.
    c=
    { read -r c <"$d/cmdline"; } 2>/dev/null
    case $c in *-id?*) k=$((k + 1)) ;; *) continue ;; esac
    has_task "$c-" || untracked="$untracked $p "
    continue
  fi
  case "$(readlink "$d/exe" 2>/dev/null)" in
  '') ;;
  *deleted*) echo "program $n replaced" ;;
  *) echo "program $n same" ;;
  esac
  setting m 'Max open files' "$d/limits"
  m=${m%% *}
  set -- "$d"/fd/*
  f=$#
  [ "$1" != "$d/fd/*" ] || f=0
  number f m
  case "$m" in 0) ;; *) [ "$f" -gt 0 ] && echo "descriptors $n $((f * 100 / m))" ;; esac
done
# containerd 2 at times leaves the shim of a deleted pod running. Without a container it holds nothing.
# shellcheck disable=SC2046 # three numbers
set -- $(cat "$ROOT"/proc/[0-9]*/stat 2>/dev/null | awk -v shims="$untracked" '
  { sub(/^.*\) /, ""); states[$1]++ }
  $1 != "Z" && index(shims, " " $2 " ") && !seen[$2]++ { left++ }
  END { if (NR > 0) print left + 0, states["Z"] + 0, states["D"] + 0 }')
section shims
[ -d "$ROOT{path.runtime-state}/io.containerd.runtime.v2.task" ] && echo "shims $k left-over ${1:-0}"
section states
[ $# = 0 ] || printf 'zombies %s\nstuck %s\n' "$2" "$3"
