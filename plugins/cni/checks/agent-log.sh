found=
agent() {
  for d in "$ROOT"/var/log/pods/"$1"_$2_*/; do
    [ -d "$d" ] && {
      found=1
      podlog "$1" "$2" "$3" 150
      break
    }
  done
}
agent kube-flannel 'kube-flannel-ds-*' kube-flannel
agent kube-system 'kube-flannel-ds-*' kube-flannel
agent kube-system 'cilium-*' cilium-agent
agent kube-system 'cilium-*' config
agent kube-system 'cilium-operator-*' cilium-operator
agent kube-system 'weave-net-*' weave
[ -n "$found" ] || na no-network-agent
