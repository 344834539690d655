n=0
container() {
  d=$ROW
  p=${d#"$ROOT"/var/log/pods/}
  pod=${p%%/*}
  c=${p#*/}
  c=${c%/}
  ns=${pod%%_*}
  rest=${pod#*_}
  name=${rest%_*}
  case $ns in kube-system | calico-system | tigera-operator | kube-flannel) return ;; esac
  operand "$name" || return
  set -- "$d"*
  case $#${1#"$d"} in 1[01].log | '1*') return ;; esac
  n=$((n + 1))
  [ $n -le 12 ] || return
  podlog "$ns" "$name" "$c" 40 "$ns/$name/"
}
rows container "$(ls -td "$ROOT"/var/log/pods/*/*/ 2>/dev/null)"
[ $n -gt 0 ] || na no-restarting-pod
