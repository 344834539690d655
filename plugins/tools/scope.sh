refuse() { echo "$1" >&2; exit 64; }
# resolve PATH: sets $real to the path without symlinks, and fails unless it is in a location that tools may read.
resolve() {
  real=$(readlink -f -- "$ROOT$1") || real=$ROOT$1
  real=${real#"$ROOT"}
  # shellcheck disable=SC2221,SC2222 # the linter replaces all placeholders with one word
  case $real/ in
    */../* | */pods/*) return 1 ;;
    {path.kubernetes}/* | {path.manifests}/* | {path.pki}/* | {path.etcd-pki}/* | {path.kubelet}/* | {path.runtime-config}/ | {path.cni-config}/* | {path.cni-programs}/*) return ;;
  esac
  for name in containerd crio containers docker cni calico rancher k0s etcd.env crictl.yaml haproxy keepalived systemd sysctl.conf sysctl.d modules-load.d modprobe.d \
    tmpfiles.d default/kubelet sysconfig/kubelet hosts hostname resolv.conf nsswitch.conf fstab nftables.conf chrony chrony.conf security/limits.conf; do
    case ${real#/}/ in "etc/$name/"*) return ;; esac
  done
  case ${real#/}/ in usr/lib/systemd/system/* | lib/systemd/system/* | run/systemd/system* | run/systemd/resolve/* | run/flannel/*) return ;; esac
  return 1
}
require_scope() { resolve "$1" || refuse 'Refused: the path is outside the Kubernetes, runtime, CNI, systemd and kernel configuration directories.'; }
