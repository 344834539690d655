command -v kubeadm >/dev/null || exit 1
{use:absent-pairs}
some=no
for name in apiserver-etcd-client apiserver-kubelet-client front-proxy-client etcd/server etcd/peer; do
  absent $name || continue
  some=yes
  case $name in *etcd*) ca=etcd/ca ;; front*) ca=front-proxy-ca ;; *) ca=ca ;; esac
  [ -s $pki/$ca.key ] && [ -s $pki/$ca.crt ] || exit 1
done
[ $some = yes ]
