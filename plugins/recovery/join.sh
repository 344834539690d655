# Replaces a control plane node. https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/

is_unready_control_plane() {
    kube get nodes -l node-role.kubernetes.io/control-plane --no-headers | awk '$2 ~ /NotReady/ { print $1 }' | grep -qxF -e "$1"
}

# inspect_replacement MEMBER HOST
inspect_replacement() {
    if is_named "$2"; then
        echo replacement=yes
        label blank test -z "$(ls -A {path.manifests}/* {path.etcd-data} {path.pki}/* 2>/dev/null | grep -v 'lost+found')"
        ! have kubeadm || echo "minor=$(kubeadm version -o short | cut -d . -f 1,2)"
    elif [ -n "$name" ]; then
        echo "minor=$(image kube-apiserver | sed 's/@.*//; s/.*://' | cut -d . -f 1,2)"
        dead=$(http "$peer/members" 2>/dev/null | tr '{' '\n' | grep -F "\"name\":\"$1\"" | peer_urls)
        [ -z "$dead" ] || label alive node_up "$dead"
        echo "dead=$dead"
        label registered is_unready_control_plane "$1"
        label api kube get --raw /readyz
        label alive is_named "$1"
        echo "shared-endpoint=$(cluster_configuration 2>/dev/null | tr -d "\"'" | sed -n 's/^controlPlaneEndpoint: //p')"
    fi
}

request_join() {
    quietly openssl req -x509 -newkey rsa:3072 -nodes -subj /CN=join -keyout "$KEEP/join.pem" -out "$KEEP/join.crt"
    send recipient "$KEEP/join.crt"
}

# The credentials are encrypted for the new node, so the workstation cannot read them.
grant_join() {
    received recipient | tail -n 1 | base64 -d >"$KEEP/recipient.crt"
    cluster_configuration >"$KEEP/cluster.yaml"
    upload=$(kubeadm init phase upload-certs --upload-certs --config "$KEEP/cluster.yaml")
    bootstrap=$(kubeadm token create --ttl 2h --description "gordian $run" --kubeconfig {path.admin-kubeconfig})
    echo "${bootstrap%.*}" >>"$KEEP/granted"
    pin=$(openssl x509 -in {path.ca-cert} -noout -pubkey | openssl pkey -pubin -outform der | sha256sum | cut -c 1-64)
    printf '%s\n' "$(grep '^apiVersion:' "$KEEP/cluster.yaml")" 'kind: JoinConfiguration' 'discovery:' '  bootstrapToken:' \
        "    apiServerEndpoint: \"$1\"" "    token: $bootstrap" "    caCertHashes: [\"sha256:$pin\"]" \
        'controlPlane:' "  certificateKey: \"$(echo "$upload" | tail -n 1)\"" |
        openssl smime -encrypt -binary -aes256 -out "$KEEP/grant" "$KEEP/recipient.crt"
    send grant "$KEEP/grant"
}

# join_node PEER-URL IGNORED-PREFLIGHT-ERRORS
join_node() {
    received grant | tail -n 1 | base64 -d | openssl smime -decrypt -binary -inkey "$KEEP/join.pem" -out "$KEEP/join.yaml"
    other=$(echo "${1%:*}" | sed 's|.*//||' | tr -d '[]')
    printf '%s\n' '  localAPIEndpoint:' "    advertiseAddress: \"$(ip route get "$other" | sed -n 's/.* src \([^ ]*\).*/\1/p')\"" >>"$KEEP/join.yaml"
    [ ! -e {path.kubelet-kubeconfig} ] || fail 'an earlier attempt has partly joined this node: run kubeadm reset here, then resume'
    kubeadm join --config "$KEEP/join.yaml" --ignore-preflight-errors="$2"
    rm -f "$KEEP/join.yaml" "$KEEP/join.pem"
}

revoke_join() { kube -n kube-system delete secret --ignore-not-found kubeadm-certs $(sed 's/^/bootstrap-token-/' "$KEEP/granted"); }
