# Names the differing flags of a process that has exactly those of a copy. Their values may be secret.
flags() { tr -d "\"'" <"$1" | sed -n 's/^ *- *\(--.*[^ ]\) *$/\1/p'; }
only_in() { printf '%s\n' "$1" | grep -vxF -e "$2" | cut -d= -f1; }
for process in "$ROOT"/proc/[0-9]*; do
  read -r name 2>/dev/null <"$process/comm" || continue
  case $name in
  etcd | kube-apiserver | kube-scheduler) ;;
  kube-controller) name=kube-controller-manager ;;
  *) continue ;;
  esac
  host_network "$process" && [ -r "$ROOT{path.manifests}/$name.yaml" ] || continue
  running=$(tr '\0' '\n' <"$process/cmdline" | tr -d "\"'" | grep -e '^--') || continue
  wanted=$(flags "$ROOT{path.manifests}/$name.yaml")
  for copy in "$ROOT{path.manifests}"/*; do
    [ -f "$copy" ] && [ "$(flags "$copy")" = "$running" ] || continue
    for flag in $(only_in "$wanted" "$running"); do echo "$name runs without $flag"; done
    for flag in $(only_in "$running" "$wanted"); do echo "$name runs with $flag"; done
  done
done
true
