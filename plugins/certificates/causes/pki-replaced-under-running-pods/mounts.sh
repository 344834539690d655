# proc_pid_mountinfo(5): the fourth field is the source directory. The kernel appends //deleted once it is removed.
for d in "$ROOT"/proc/[0-9]*; do
  read -r n <"$d/comm" || continue
  case $n in
  etcd | kube-apiserver | kube-controller | kube-scheduler) host_network "$d" || continue ;;
  *) continue ;;
  esac
  while read -r _ _ _ from to _; do
    case $to in {path.pki} | {path.etcd-pki}*) ;; *) continue ;; esac
    case $from in *//deleted) echo "mount $n deleted $to" ;; *) echo "mount $n current $to" ;; esac
  done <"$d/mountinfo"
done 2>/dev/null
true
