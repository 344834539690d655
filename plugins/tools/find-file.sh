{use:tool-scope}
# These directories also have the files of users, so only a whole name of a known kind is looked up,
# and nothing is read.
case ${TOOL_NAME:?} in
?*.yaml | ?*.yml | ?*.json | ?*.toml | ?*.conf | ?*.conflist | ?*.env | ?*.service | ?*.sock) ;;
?*.crt | ?*.key | ?*.pub | ?*.pem) ;;
kubelet | kubeadm | containerd | containerd-shim-runc-v2 | crio | runc | crun | crictl) ;;
*) refuse 'Refused: not the name of a configuration file, certificate, key, socket or Kubernetes program.' ;;
esac
for directory in "$ROOT{path.kubernetes}" "$ROOT{path.manifests}" \
  "$ROOT{path.kubernetes}"/tmp/kubeadm-backup-manifests-* \
  "$ROOT{path.pki}" "$ROOT{path.etcd-pki}" "$ROOT{path.kubelet}" "$ROOT{path.kubelet}/pki" "$ROOT{path.cni-config}" \
  "$ROOT"/etc "$ROOT"/etc/cni "$ROOT"/etc/containerd "$ROOT"/etc/containerd/conf.d \
  "$ROOT"/etc/crio "$ROOT"/etc/default \
  "$ROOT"/etc/sysconfig "$ROOT"/etc/systemd "$ROOT"/etc/systemd/system "$ROOT"/etc/systemd/system/*.service.d \
  "$ROOT"/usr/lib/systemd "$ROOT"/usr/lib/systemd/system "$ROOT"/usr/lib/systemd/system/*.service.d \
  "$ROOT"/usr/local/lib/systemd "$ROOT"/usr/local/lib/systemd/system "$ROOT"/usr/bin "$ROOT"/usr/sbin \
  "$ROOT"/usr/local/bin "$ROOT"/usr/local/sbin "$ROOT"/run/containerd "$ROOT"/run/crio "$ROOT"/var/lib "$ROOT"/opt \
  "$ROOT"/root "$ROOT"/home/* "$ROOT"/tmp "$ROOT"/var/tmp "$ROOT"/var/backups; do
  ls -ldq -- "$directory/$TOOL_NAME" "$directory/$TOOL_NAME"[.~_-]* 2>/dev/null
done | awk '!seen[$0]++'
exit 0
