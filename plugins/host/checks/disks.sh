count() { n=$((n + 1)); }
# One df covers all paths, one line each after the header. If it fails, query each separately.
usage() {
  label=$1 option=$2 places=$3 n=0
  set --
  for p in $places; do [ -e "$ROOT$p" ] && set -- "$@" "$ROOT$p"; done
  all=$(df -P "$option" "$@" 2>/dev/null)
  rows count "$all"
  for p; do
    if [ $((n - 1)) = $# ]; then
      all=${all#*"$NL"}
      said=${all%%"$NL"*}
    else
      said=$(df -P "$option" "$p" 2>/dev/null)
      said=${said##*"$NL"}
    fi
    printf '%s%s: %s\n' "$label" "${p#"$ROOT"}" "$said"
  done
}
section space
usage '' -k '/ {path.kubernetes} {path.etcd-data} {path.kubelet} {path.runtime-data} /var/lib/containers /var/lib/docker /var/log /var/log/pods /run'
section inodes
usage 'inodes ' -i '/ {path.etcd-data} {path.kubelet} {path.runtime-data} /var/lib/containers /var/lib/docker /var/log /var/log/pods /run'
section mounts
mounted() {
  case ${2#/var/lib/} in
  / | /etc | /var | /var/lib | /var/log | etcd | kubelet | containerd | containers | docker) printf '%s\n' "$ROW" ;;
  esac
}
recall mounts cat "$ROOT/proc/mounts"
rows mounted "$mounts"
