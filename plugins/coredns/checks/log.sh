found=
for d in "$ROOT"/var/log/pods/kube-system_*coredns-*/coredns/; do
  [ -d "$d" ] && {
    found=1
    podlog kube-system '*coredns-*' coredns 150
    break
  }
done
[ -n "$found" ] || na no-coredns-here
