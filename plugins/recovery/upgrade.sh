# Finishes or rolls back a kubeadm upgrade.
# https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/#recovering-from-a-failure-state

version_in() { sed -n 's/^[ -]*image: [^@]*:\(v[0-9][0-9.]*\).*/\1/p' "$1" | head -n 1; }
versions() {
    for pod in $components; do version_in "$manifests/$pod.yaml" 2>/dev/null; done | sort -uV | paste -sd , -
}
newest() { echo "$1" | tr , '\n' | sort -V | tail -n 1; }
configured_version() { cluster_configuration 2>/dev/null | sed -n 's/^kubernetesVersion: //p'; }

# saved_manifest POD [VERSION]: the latest copy that kubeadm made.
saved_manifest() {
    for file in {path.kubernetes}/tmp/kubeadm-backup-manifests-*/"$1.yaml"; do
        [ -f "$file" ] || continue
        [ -n "${2-}" ] && [ "$(version_in "$file")" != "$2" ] || echo "$file"
    done | tail -n 1
}

kubeadm_runs() {
    for pid in $(pgrep -u 0 -x kubeadm); do grep -qs kubepods "/proc/$pid/cgroup" || return 0; done
    return 1
}

inspect_upgrade() {
    ! have kubelet || echo "kubelet=$(kubelet --version | grep -o 'v[0-9][0-9.]*')"
    [ -n "$(versions)" ] || return 0
    printf '%s\n' control-plane=yes "versions=$(versions)" "configured=$(configured_version)"
    ! have kubeadm || echo "kubeadm=$(kubeadm version -o short | grep -o '^v[0-9.]*')"
    label busy kubeadm_runs
    for pod in $components; do [ -e "$manifests/$pod.yaml" ] || echo "lost=$pod"; done
    echo "registered=$(kube get nodes -l node-role.kubernetes.io/control-plane -o name 2>/dev/null | wc -l)"
    echo "inspected=$(uname -n)"
}

# inspect_target VERSION CONFIGURED KUBEADM KUBELET
inspect_target() {
    echo "target=$1"
    label kubelet-newer test "$(newest "${1%.*},${4%.*}")" != "${1%.*}"
    [ -n "$(versions)" ] || return 0
    outdated=
    label unapplied test "$2" != "$1"
    label kubeadm-ready test "${3%.*}" = "${1%.*}" -a "$(newest "$1,$3")" = "$3"
    for pod in $components; do
        if [ "$(version_in "$manifests/$pod.yaml" 2>/dev/null)" = "$1" ]; then
            echo started=1
        else
            echo pending=yes
            outdated=$outdated,$pod
            [ -n "$(saved_manifest "$pod" "$1")" ] || echo "unsaved=$pod"
        fi
    done
    echo "outdated=${outdated#,}"
}

# restore_manifests VERSION PODS
restore_manifests() {
    for pod in $(words "$2"); do
        [ "$(version_in "$manifests/$pod.yaml" 2>/dev/null)" != "$1" ] || continue
        file=$(saved_manifest "$pod" "$1")
        trusted "$file"
        stop "$pod"
        mkdir -p "$stopped"
        cp -a "$file" "$stopped/"
    done
    start $components
    await_control_plane
}

require_version() { [ "$(versions)" = "$1" ] || fail "the manifests have $(versions), not $1"; }
