refuse() {
  echo "$1" >&2
  exit 64
}
# Gordian sets this variable to "allowed", or to the refusal. It is not an argument, so a model cannot set it.
may_read_applications() { [ "${TOOL_APPLICATION_DATA-}" = allowed ]; }
system_namespaces='kube-system kube-flannel calico-system calico-apiserver tigera-operator cilium'

# locate USE: sets $location to the outermost location that allows this use of $real: read, list or certificate.
# Configuration directories are open, as far as is_in_known_directory goes.
# State directories also hold the data of applications, so their entries are listed one by one.
locate() {
  for location in containerd crio containers docker cni calico rancher k0s etcd.env crictl.yaml haproxy keepalived \
    systemd sysctl.conf sysctl.d modules-load.d modprobe.d tmpfiles.d default/kubelet sysconfig/kubelet hosts hostname \
    resolv.conf nsswitch.conf fstab nftables.conf chrony chrony.conf security/limits.conf; do
    location=/etc/$location
    case $real/ in "$location"/*) return ;; esac
  done
  for location in {path.kubernetes} {path.manifests} {path.cni-config} {path.runtime-config} /usr/lib/systemd/system \
    /lib/systemd/system /usr/local/lib/systemd/system /run/systemd/system /run/systemd/system.control; do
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

# Fails if $real is on a mount below $location, or in a volume: a directory that is also mounted for a pod, as a local
# volume is, or a part of $location that a container has mounted, as a hostPath volume is. The cluster's own pods do not
# count, and neither does an agent that only reads all of $location, or mounts something above it.
# A bind mount keeps its device number, so only the mount tables show it. Fields: proc_pid_mountinfo(5).
is_outside_volumes() {
  {
    printf '%s\n' "$ROOT$real" "$ROOT$location"
    for namespace in $system_namespaces; do printf 'pod %s\n' "$ROOT/var/log/pods/$namespace"_*; done
    # Containers outside of Kubernetes, such as Kubespray's etcd, mount the certificates too.
    [ "$1" = certificate ] || ls -l /proc/[0-9]*/ns/mnt 2>/dev/null
  } | awk '
    function within(inner, outer) { return outer == "/" || index(inner "/", outer "/") == 1 }
    function is_volume(name) { return name ~ /\/pods\/[^\/]+\/volumes\/|\/plugins\/kubernetes\.io\// }
    function origin(name) {
      return (own_root == "/" ? "" : own_root) (point == "/" ? name : substr(name, length(point) + 1))
    }
    function mounts_it(table,   found, part, is_system, is_on_host) {
      while ((getline < table) > 0) {
        if ($5 == "/") is_on_host = ($3 " " $4 == host)
        if (match($4, /\/pods\/[^\/]+\/etc-hosts$/) && split(substr($4, RSTART), part, "/") && part[3] in system_pods)
          is_system = 1
        if ($3 != own_device || !within(source, $4) || !within($4, top) || ($4 == top && $6 ~ /^ro/)) continue
        # The sandbox of a service binds directories of the host onto themselves.
        found = found || !(is_on_host && within(path, $5))
      }
      close(table)
      return found && !is_system
    }
    NR == 1 { path = $0; next }
    NR == 2 { location = $0; next }
    $1 == "pod" { sub(/.*_/, ""); system_pods[$0]; next }
    match($0, /\/proc\/[0-9]+\//) && !seen[$NF]++ { tables[substr($0, RSTART, RLENGTH) "mountinfo"] }
    END {
      while ((getline < "/proc/self/mountinfo") > 0) {
        if ($5 == "/") host = $3 " " $4
        if (is_volume($5)) { volumes++; device[volumes] = $3; root[volumes] = $4 }
        if (within(path, $5) && length($5) >= length(point)) { point = $5; own_device = $3; own_root = $4 }
      }
      source = origin(path); top = origin(location)
      if (point == "" || length(point) > length(location) || is_volume(source)) exit 1
      for (i = 1; i <= volumes; i++) if (device[i] == own_device && within(source, root[i])) exit 1
      for (table in tables) if (mounts_it(table)) exit 1
    }'
}

# A volume is in no mount table while its pod is down. So below $location, a directory is entered only if the node's
# own programs use such a one, or the control plane is given this very path.
is_in_known_directory() {
  rest=${real#"$location"}
  [ ! -d "$ROOT$real" ] || rest=$rest/
  rest=${rest#/}
  while :; do
    case $rest in
    certs.d/*) return 0 ;;
    */*) ;;
    *) return 0 ;;
    esac
    case ${rest%%/*} in
    *.d | *.wants | *.requires | system | network | k3s | rke2 | manifests | patches | pki | ssl | etcd) ;;
    tmp | kubeadm-backup-manifests-* | device-plugins | plugins_registry) ;;
    *) break ;;
    esac
    rest=${rest#*/}
  done
  for name in kube-apiserver kube-controller-manager kube-scheduler etcd; do
    ! grep -qsE -e "=$real(/|\$)" "$ROOT{path.manifests}/$name.yaml" || return 0
  done
  return 1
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
  is_outside_volumes "$1" || return 1
  why='Refused: Kubernetes does not use this directory, so it may be a volume of an application.'
  is_in_known_directory
}
require_scope() { resolve "$1" "$2" || refuse "$why"; }
