{use:kubelet-flags}

words "$ROOT"{path.kubelet-flags} "$ROOT"/etc/default/kubelet "$ROOT"/etc/sysconfig/kubelet
flag node-ip
flags=$v
pids kubelet
for p in $PIDS; do
  arguments "$p"
  flag node-ip && flags=$v
done
# Without the flag, the kubelet usually takes the address of the default route. No packet is sent.
recall way ip -4 route get 192.0.2.1
case $way in
*' src '*)
  a=${way#* src }
  echo "default-address ${a%%[!0-9.]*}"
  ;;
*) [ -n "$flags" ] || na no-node-ip ;;
esac
[ -n "$flags" ] || exit 0
recall own ip -o addr show || exit 0
set -f
IFS=,
for a in $flags; do
  case $a in 0.0.0.0 | ::) continue ;; esac
  case $own in *" $a/"*) echo "node-ip $a here" ;; *) case $a in *:*) ;; *) echo "node-ip $a missing" ;; esac ;; esac
done
true
