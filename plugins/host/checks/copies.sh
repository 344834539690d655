# Of several copies of one file, the last one counts.
set --
for directory in "$ROOT{path.kubernetes}"/tmp/kubeadm-backup-manifests-*; do
  [ ! -d "$directory" ] || set -- "$directory"/*.yaml
done
for file in /etc/containerd/config.toml /etc/crio/crio.conf {path.kubelet-config} {path.kubelet-flags} \
  /etc/default/kubelet \
  /etc/sysconfig/kubelet; do
  for suffix in orig old bak rpmsave dpkg-old; do
    set -- "$@" "$ROOT$file.$suffix"
  done
done
show "$@"
