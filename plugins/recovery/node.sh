# Functions of all recoveries. $KEEP is the backup directory of this run. Every step can be repeated.
# A step inherits the preconditions for each ": disrupts" in the functions that it calls (ADR 32).
set -e
# shellcheck disable=SC2034 # used by the other scripts and by gt_trusted
gt_daemons=1 components='kube-apiserver kube-controller-manager kube-scheduler'
manifests={path.manifests}
# Not in $KEEP, so that a later recovery finds the manifests of an abandoned one.
stopped={path.kubernetes}/gordian-stopped
hold=/etc/systemd/system/etcd.service.d/gordian-stopped.conf

fail() {
    echo "$*" >&2
    exit 1
}
have() { command -v "$1" >/dev/null; }
words() { echo "$*" | tr , ' '; }
listed() { case ",$2," in *",$1,"*) ;; *) return 1 ;; esac }
trusted() { gt_trusted "$1" || fail "a non-root user can modify $gt_why"; }
kube() { kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir= --request-timeout=10s "$@"; }
api_serves() { kube --request-timeout=5s get --raw /api/v1/namespaces/kube-system; }
valid_for() { openssl x509 -in "$2" -noout -checkend "$1" >/dev/null 2>&1; }
public_id() { openssl x509 -in "$1" -noout -pubkey | sha256sum | cut -c 1-16; }

# label NAME COMMAND...: sets the label if the command succeeds.
label() {
    label_name=$1
    shift
    if "$@" >/dev/null 2>&1; then echo "$label_name=yes"; fi
}

# retry SECONDS COMMAND...
retry() {
    limit=$1 began=$(date +%s)
    shift
    until said=$("$@" 2>&1); do
        now=$(date +%s)
        number limit began now
        [ $((now - began)) -lt "$limit" ] || fail "timed out after $limit s: $*: $said"
        sleep 1
    done
    [ -z "$said" ] || echo "$said"
}

manifest() {
    if [ -e "$stopped/$1.yaml" ] && [ ! -e "$manifests/$1.yaml" ]; then
        echo "$stopped/$1.yaml"
    else
        echo "$manifests/$1.yaml"
    fi
}
manifest_values() { tr -d "\"'" 2>/dev/null <"$(manifest "$1")" || :; }
flag() { manifest_values "$1" | sed -n "s/^ *- --$2=//p" | tail -n 1; }
image_tag() { image "$1" | sed 's/@.*//; s/.*://'; }
image() { manifest_values "$1" | sed -n 's/^[ -]*image: *//p' | head -n 1; }

# host_path POD PATH: where a path in its container is on the node. kubeadm writes each name after its path.
host_path() {
    manifest_values "$1" | awk -v path="$2" '
        /mountPath:/ { inside = $NF; outside = "" } /^ *path:/ { outside = $NF; inside = "" }
        /name:/ { if (inside) mounts[$NF] = inside; else if (outside) volumes[$NF] = outside; inside = outside = "" }
        END {
            for (name in mounts)
                if (name in volumes && index(path "/", mounts[name] "/") == 1 && length(mounts[name]) > best) {
                best = length(mounts[name]); found = volumes[name] substr(path, best + 1)
            }
            print best ? found : path
        }'
}

inspect_node() {
    for tool in curl openssl pgrep; do
        have "$tool" || {
            echo "lacks=$tool"
            exit
        }
    done
    echo "host=$(uname -n)"
    label control-plane test -e "$(manifest kube-apiserver)"
    label joined test -e {path.kubelet-kubeconfig}
    [ ! -e {path.ca-cert} ] || echo "ca=$(public_id {path.ca-cert})"
    for pod in etcd $components; do
        [ "$(grep -ls "^ *component: $pod\$" {path.manifests}/* | wc -l)" -le 1 ] || echo "duplicate=$pod"
    done
}

# Keeps the first version of each file for restore_files.
back_up() {
    for original; do
        [ -f "$original" ] || continue
        trusted "$original"
        original=$(readlink -f "$original")
        [ ! -e "$KEEP/files$original" ] || continue
        mkdir -p "$KEEP/files${original%/*}"
        cp -a "$original" "$KEEP/partial"
        sync "$KEEP/partial"
        mv "$KEEP/partial" "$KEEP/files$original"
    done
}

note_written() { sha256sum <"$1" >>"$KEEP/written"; }

# keep_edit PATH: before it is overwritten, unless it is still the backup, or what this recovery wrote.
keep_edit() {
    [ -e "$1" ] && ! cmp -s "$1" "$KEEP/files$1" || return 0
    [ -d "$1" ] || ! grep -qsxF "$(sha256sum <"$1")" "$KEEP/written" || return 0
    mkdir -p "$KEEP/later-edits${1%/*}"
    kept=$KEEP/later-edits$1
    while [ -e "$kept" ]; do kept=$kept.next; done
    cp -a "$1" "$kept"
    sync "$kept"
    echo "$1 was edited since this recovery began: that version is kept as $kept" | tee -a "$KEEP/later-edits.txt"
}

# replace FILE SOURCE: atomically, keeping the owner and mode. The kubelet ignores dotfiles.
replace() {
    [ -s "$2" ] || fail "no new contents for $1"
    ! cmp -s "$1" "$2" || return 0
    back_up "$1"
    destination=$(readlink -f "$1")
    keep_edit "$destination"
    note_written "$2"
    cp -a --remove-destination "$destination" "${destination%/*}/.gordian-new"
    cat "$2" >"${destination%/*}/.gordian-new"
    sync "${destination%/*}/.gordian-new"
    mv "${destination%/*}/.gordian-new" "$destination"
    echo "updated $1"
}

restore_files() {
    [ -d "$KEEP/files" ] || return 0
    [ ! -e "$KEEP/later-edits.txt" ] || cat "$KEEP/later-edits.txt"
    find "$KEEP/files" -type f | while read -r copy; do replace "${copy#"$KEEP/files"}" "$copy"; done
}

# The UID of a static pod has no dashes.
pod_processes() {
    for pid in $(pgrep -f "^([^ ]*/)?$1 "); do
        ! grep -qs 'pod[0-9a-f]\{32\}' "/proc/$pid/cgroup" || echo "$pid"
    done
}

etcd_is_service() { [ ! -e "$(manifest etcd)" ] && [ -e /etc/etcd.env ]; }

restart_kubelet() {
    systemctl reset-failed kubelet || :
    systemctl restart kubelet
}

kubelet_pid() { systemctl -q is-active kubelet && systemctl show -p MainPID kubelet; }
kubelet_stays_up() { before=$(kubelet_pid) && sleep 5 && [ "$(kubelet_pid)" = "$before" ]; }

# Only the kubelet can start a static pod again, and `start` restarts it.
# If that fails here, the pods are still running.
require_kubelet() {
    [ ! -e "$KEEP/kubelet-restarted" ] || return 0
    restart_kubelet
    (retry 30 kubelet_stays_up) 2>/dev/null ||
        fail 'the kubelet does not stay up, so no running pod was stopped on this node: fix the kubelet, then resume'
    touch "$KEEP/kubelet-restarted"
}

set_aside() {
    [ -e "$manifests/$1.yaml" ] || return 0
    mkdir -p "$stopped"
    mv "$manifests/$1.yaml" "$stopped/"
}

stop() {
    : disrupts etcd-restart apiserver-restart
    trusted "$stopped"
    # Those that are down go first, or the kubelet would start them.
    for pod; do is_running "$pod" || set_aside "$pod"; done
    for pod; do [ ! -e "$(manifest "$pod")" ] || require_kubelet; done
    for pod; do
        if [ "$pod" = etcd ] && etcd_is_service; then
            # Also across a reboot, after which members without data would form an empty cluster.
            mkdir -p "${hold%/*}"
            printf '%s\n' '[Unit]' "ConditionPathExists=!$hold" >"$hold"
            sync "$hold"
            systemctl daemon-reload
            systemctl stop etcd
        else
            set_aside "$pod"
        fi
    done
    sync "$manifests" 2>/dev/null || :
    # The kubelet may be down, and an API server without etcd does not exit by itself.
    for pod; do
        for second in $(seq 60); do
            pids=$(pod_processes "$pod")
            [ -n "$pids" ] || continue 2
            case $pod:$second in
            *:2) kill $pids 2>/dev/null || : ;;
            kube-*:5 | *:40) kill -KILL $pids 2>/dev/null || : ;;
            esac
            sleep 1
        done
        fail "$pod is still running"
    done
}

start() {
    : disrupts etcd-restart apiserver-restart
    for pod; do
        if [ "$pod" = etcd ] && etcd_is_service; then
            rm -f "$hold"
            rmdir "${hold%/*}" 2>/dev/null || :
            systemctl daemon-reload
            systemctl start --no-block etcd
        elif [ -e "$stopped/$pod.yaml" ] && [ ! -e "$manifests/$pod.yaml" ]; then
            mv "$stopped/$pod.yaml" "$manifests/"
        fi
    done
    rmdir "$stopped" 2>/dev/null || :
    # Resets the restart backoff, and the watches of the kubelet.
    [ ! -e {path.kubelet-kubeconfig} ] || restart_kubelet
}

stop_control_plane() { stop $components etcd; }
start_control_plane() { start etcd $components; }

local_kube() {
    bound=$(flag kube-apiserver bind-address)
    case $bound in '' | 0.0.0.0 | ::) bound=localhost ;; *:*) bound="[$bound]" ;; esac
    kube --server "https://$bound:$(flag kube-apiserver secure-port)" --tls-server-name kubernetes "$@"
}
local_api_ready() { local_kube get --raw /readyz; }
is_running() { [ -n "$(pod_processes "$1")" ]; }

await_control_plane() {
    retry 300 local_api_ready >/dev/null
    for component in $components; do retry 120 is_running "$component"; done
    echo 'the API server is ready'
}

cluster_configuration() { kube -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}'; }

# Messages between nodes: one line each, a topic and a file in base64. They never contain a secret in clear text.
send() { echo "$1 $(base64 -w 0 "$2")" >>"$KEEP/outbox"; }
received() { cat "$KEEP"/inbox.* | sed -n "s/^$1 //p" | tr -cd 'A-Za-z0-9+/=\n'; }
