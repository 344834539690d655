refuse() {
  echo "$1" >&2
  exit 64
}
# Gordian sets this variable to "allowed", or to the refusal. It is not an argument, so a model cannot set it.
may_read_applications() { [ "${TOOL_APPLICATION_DATA-}" = allowed ]; }

# locate USE: sets $location to the outermost location that allows this use of $real: read, list or certificate.
# Configuration directories are open.
# State directories also hold the data of applications, so their entries are listed one by one.
locate() {
  for location in containerd crio containers docker cni calico rancher k0s etcd.env crictl.yaml haproxy keepalived \
    systemd sysctl.conf sysctl.d modules-load.d modprobe.d tmpfiles.d default/kubelet sysconfig/kubelet hosts hostname \
    resolv.conf nsswitch.conf fstab nftables.conf chrony chrony.conf security/limits.conf; do
    location=/etc/$location
    case $real/ in "$location"/*) return ;; esac
  done
  for location in {path.kubernetes} {path.manifests} {path.cni-config} {path.runtime-config} /usr/lib/systemd/system \
    /lib/systemd/system /run/systemd/system /run/systemd/system.control; do
    case $real/ in "$location"/*) return ;; esac
  done
  location={path.kubelet}
  case $1:${real#"$location"/} in
  read:config.yaml | read:instance-config.yaml | read:kubeadm-flags.env | read:cpu_manager_state | \
    read:memory_manager_state) return ;;
  list:"$location" | list:pki | list:device-plugins | list:plugins_registry | certificate:pki/*) return ;;
  esac
  for location in {path.pki} {path.etcd-pki}; do
    case $1:$real/ in list:"$location"/* | certificate:"$location"/*) return ;; esac
  done
  location=${real%/*}
  case $1:${real#/} in
  read:run/flannel/subnet.env | read:run/systemd/resolve/resolv.conf | read:run/systemd/resolve/stub-resolv.conf)
    return
    ;;
  esac
  location=$real
  case $1:$real in list:{path.cni-programs} | list:/run/flannel | list:/run/systemd/resolve) return ;; esac
  return 1
}

# Fails if $real is on a mount below $location, or in a directory that is also mounted as a pod's volume, as a
# local volume is.
# A bind mount keeps its device number, so only the mount table shows it. Fields: proc_pid_mountinfo(5).
is_outside_volumes() {
  printf '%s\n' "$ROOT$real" "$ROOT$location" | awk '
    function within(inner, outer) { return outer == "/" || index(inner "/", outer "/") == 1 }
    function is_volume(name) { return name ~ /\/pods\/[^\/]+\/volumes\/|\/plugins\/kubernetes\.io\// }
    NR == 1 { path = $0; next }
    NR == 2 { location = $0; next }
    is_volume($5) { volumes++; device[volumes] = $3; root[volumes] = $4 }
    within(path, $5) && length($5) >= length(point) { point = $5; own_device = $3; own_root = $4 }
    END {
      source = (own_root == "/" ? "" : own_root) (point == "/" ? path : substr(path, length(point) + 1))
      if (NR < 3 || length(point) > length(location) || is_volume(source)) exit 1
      for (i = 1; i <= volumes; i++) if (device[i] == own_device && within(source, root[i])) exit 1
    }' - /proc/self/mountinfo
}

# resolve USE PATH: sets $real to the path without symlinks. Fails, with the reason in $why, unless tools may use it.
resolve() {
  real=$(readlink -f -- "$ROOT$2") || real=$ROOT$2
  real=${real#"$ROOT"}
  why='Refused: the path is not among the Kubernetes, runtime, CNI, systemd and kernel configuration files that tools may read.'
  # The mount table escapes other characters.
  case $real/ in */../* | */pods/* | *[!A-Za-z0-9_.:@+/-]*) return 1 ;; esac
  locate "$1" || return 1
  why='Refused: the path is on another mount, or in a volume of an application.'
  is_outside_volumes
}
require_scope() { resolve "$1" "$2" || refuse "$why"; }
