# Joins a worker node. https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/adding-linux-nodes/

# What an unfinished kubeadm init or join has written.
leftovers() {
    for file in {path.kubernetes}/*.conf {path.pki}/* "$manifests/etcd.yaml" "$manifests/kube-apiserver.yaml" \
        "$manifests/kube-controller-manager.yaml" "$manifests/kube-scheduler.yaml" \
        {path.kubelet-config} {path.kubelet-flags} {path.kubelet-pki}; do
        [ ! -e "$file" ] || echo "$file"
    done
}

node_status() { kube get node -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}' -- "$1"; }
node_reports() { node_status "$1" | grep -qxE 'True|False'; }

# inspect_worker HOST
inspect_worker() {
    if [ "$1" = "$(uname -n)" ]; then
        # An unfinished kubeadm init has its own CA.
        printf '%s\n' "new=$(echo "$1" | tr '[:upper:]' '[:lower:]')" ca= control-plane=
        echo "leftovers=$(leftovers | paste -sd , -)"
        label etcd-data test -e {path.etcd-data}/member -o -e "${data:-/nonexistent}/member"
        # The UID of a static pod has no dashes.
        label has-pods ls -d {path.kubelet}/pods/*-*
        ! have kubeadm || ! have kubelet || echo "minor=$(kubeadm version -o short | cut -d . -f 1,2)"
    elif [ -e "$(manifest kube-apiserver)" ] && api_serves >/dev/null 2>&1; then
        printf '%s\n' api=yes "minor=$(image_tag kube-apiserver | cut -d . -f 1,2)"
        label taken node_reports "$(echo "$1" | tr '[:upper:]' '[:lower:]')"
        echo "public-endpoint=$(kube -n kube-public get configmap cluster-info -o 'jsonpath={.data.kubeconfig}' \
            2>/dev/null | sed -n 's|^ *server: https://||p')"
    fi
}

# set_leftovers_aside FILES. Unlike kubeadm reset, this deletes nothing and never contacts etcd.
set_leftovers_aside() {
    [ ! -e {path.etcd-data}/member ] || fail 'this node has etcd data'
    ! systemctl -q is-active kubelet || touch "$KEEP/kubelet-was-active"
    systemctl stop kubelet
    for file in $(words "$1"); do
        [ -e "$file" ] || continue
        trusted "$file"
        mkdir -p "$KEEP/leftovers${file%/*}"
        echo "$file" >>"$KEEP/moved"
        mv -T "$file" "$KEEP/leftovers$file"
    done
}

restore_leftovers() {
    [ ! -e "$KEEP/moved" ] || while read -r file; do
        [ -e "$KEEP/leftovers$file" ] || continue
        keep_edit "$file"
        mv -T "$KEEP/leftovers$file" "$file"
    done <"$KEEP/moved"
    [ ! -e "$KEEP/kubelet-was-active" ] || systemctl start kubelet
}

grant_worker() {
    cluster_configuration >"$KEEP/cluster.yaml"
    send_grant "$1" 1h
}

revoke_token() {
    [ -s "$KEEP/granted" ] || return 0
    kube -n kube-system delete secret --ignore-not-found $(sed 's/^/bootstrap-token-/' "$KEEP/granted")
}

# check_worker IGNORED-PREFLIGHT-ERRORS. This also tests the token and the connection to the API server.
check_worker() {
    open_grant
    kubeadm join phase preflight --config "$KEEP/join.yaml" --ignore-preflight-errors="$1" ||
        fail 'correct this and resume, or roll back and set the option ignore-preflight-errors'
}

join_worker() {
    [ -e "$KEEP/join.yaml" ] || return 0
    [ ! -e {path.ca-cert} ] ||
        fail 'an earlier attempt has partly joined this node: run kubeadm reset here, then resume'
    systemctl -q enable kubelet
    kubeadm join --config "$KEEP/join.yaml" --ignore-preflight-errors="$1"
    rm -f "$KEEP/join.yaml" "$KEEP/join.pem"
}
