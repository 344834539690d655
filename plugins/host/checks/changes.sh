# Names and times only. Files written before the kubelet's first start belong to the installation and are not changes.
# Uses ctime, so permission changes, owner changes and moved files count too.
since="$ROOT{path.first-start}"
[ -e "$since" ] || since="$ROOT/etc/machine-id"
set -- "$ROOT{path.kubernetes}" "$ROOT{path.kubelet-config}" "$ROOT{path.kubelet-flags}" "$ROOT/etc/default/kubelet" \
  "$ROOT/etc/containerd" "$ROOT/etc/crio" "$ROOT/etc/cni" "$ROOT/etc/systemd/system" \
  "$ROOT/etc/systemd/system.control" "$ROOT/run/systemd/system.control" "$ROOT/etc/sysctl.d" "$ROOT/etc/hosts" \
  "$ROOT/etc/fstab" "$ROOT/etc/cron.d" "$ROOT/opt/cni/bin" "$ROOT/usr/lib/cni" "$ROOT/usr/local/bin" \
  "$ROOT/usr/local/sbin" "$ROOT{path.etcd-settings}" "$ROOT/run/systemd/system"
config={path.runtime-config}
set -- "$@" "$ROOT${config%/*}"/*.tmpl "$ROOT{path.kubelet-settings}" "$ROOT/etc/default/{unit.kubelet}"
for directory in /usr/bin /usr/sbin /usr/lib/systemd/system; do
  set -- "$@" "$ROOT$directory"/kubelet* "$ROOT$directory"/containerd* "$ROOT$directory"/crio* \
    "$ROOT$directory"/runc "$ROOT$directory"/crun
done
TZ=UTC0 find "$@" -maxdepth 3 -type f ! -name k3s.yaml ! -name rke2.yaml ! -name calico-kubeconfig -ctime -7 \
  -cnewer "$since" -printf '%CY-%Cm-%CdT%CH:%CM:%.2CSZ changed %p\n' 2>/dev/null |
  sort -u | tail -n 20
# A deleted file has no timestamp: its directory gives the latest deletion time.
[ ! -e "$ROOT{path.kubelet-config}" ] || [ -e "$ROOT{path.kubelet-flags}" ] ||
  TZ=UTC0 find "$ROOT{path.kubelet}" -maxdepth 0 -ctime -7 \
    -printf '%CY-%Cm-%CdT%CH:%CM:%.2CSZ changed {path.kubelet-flags}\n'
