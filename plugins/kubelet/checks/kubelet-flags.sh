# words FILE...: splits kubelet environment files into $all, one word per line.
# arguments PID: same for a process.
# flag NAME: sets $v to the last value of that flag in $all.
words() {
  all=$NL
  for file; do
    [ -f "$file" ] && [ -r "$file" ] || continue
    while read -r text || [ -n "$text" ]; do
      case $text in '#'*) continue ;; esac
      set -f
      IFS=" \"'"
      for word in $text; do all=$all$word$NL; done
      unset IFS
      set +f
    done <"$file"
  done
}
command_line() { exec tr '\0' '\n' <"$ROOT/proc/$1/cmdline"; }
arguments() {
  recall all command_line "$1"
  all=$NL$all$NL
}
flag() {
  edge="[$NL=]"
  case $all in
  *$edge--"$1"$edge*)
    v=${all##*$edge--"$1"$edge}
    v=${v%%"$NL"*}
    ;;
  *) v= ;;
  esac
  case $v in -*) v= ;; esac
  [ -n "$v" ]
}
