# Replaces a control plane node.
# https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/

is_unready_control_plane() {
    kube get nodes -l node-role.kubernetes.io/control-plane --no-headers |
        awk '$2 ~ /NotReady/ { print $1 }' | grep -qxF -e "$1"
}

# A join that stopped at its check of etcd has left certificates, which kubeadm reuses, and three manifests.
is_blank() {
    for file in "$manifests/etcd.yaml" {path.kubelet-kubeconfig} {path.etcd-data}/member; do
        [ ! -e "$file" ] || return 1
    done
}

digest() { sha256sum <"$1" | cut -c 1-16; }

# The files that the control plane reads and that kubeadm join does not copy. An encryption configuration must be
# identical, and so is followed by "@" and its digest.
extra_files() {
    for pod in $components; do
        manifest_values "$pod" |
            sed -n '/kubeconfig=/d; s/^ *- --\([a-z-]*\(config\|config-file\|policy-file\|auth-file\|oidc-ca-file\)\)=\//\1 \//p' |
            while read -r option path; do
                path=$(host_path "$pod" "$path")
                if [ "$option" = encryption-provider-config ] && [ -f "$path" ]; then
                    echo "$path@$(digest "$path")"
                else
                    echo "$path"
                fi
            done
    done | paste -sd , -
}

# inspect_replacement MEMBER HOST
inspect_replacement() {
    if is_named "$2"; then
        echo replacement=yes
        label blank is_blank
        ! have kubeadm || echo "minor=$(kubeadm version -o short | cut -d . -f 1,2)"
    elif [ -n "$name" ]; then
        echo "minor=$(image_tag kube-apiserver | cut -d . -f 1,2)"
        echo "dead=$(words "$members" | tr ' ' '\n' | awk -F = -v name="$1" '$1 == name { print; exit }')"
        label registered is_unready_control_plane "$1"
        label api kube get --raw /readyz
        label alive is_named "$1"
        echo "shared-endpoint=$(cluster_configuration 2>/dev/null | tr -d "\"'" |
            sed -n 's/^controlPlaneEndpoint: //p')"
        printf '%s\n' "files=$(extra_files)" \
            "pods=$(ls "$manifests" | grep -xE '[A-Za-z0-9][A-Za-z0-9._-]*' | paste -sd , -)"
    fi
}

# inspect_copies FILES MANIFESTS: what a new machine still lacks of them.
inspect_copies() {
    echo "uncopied=$(for entry in $(words "$1"); do
        file=${entry%@*}
        [ -f "$file" ] && { [ "$file" = "$entry" ] || [ "$(digest "$file")" = "${entry##*@}" ]; } || echo "$file"
    done | paste -sd , -)"
    echo "other-pods=$(for file in $(words "$2"); do
        listed "${file%.yaml}" "etcd,$(echo "$components" | tr ' ' ,)" || [ -e "$manifests/$file" ] || echo "$file"
    done | paste -sd , -)"
}

request_join() {
    quietly openssl req -x509 -newkey rsa:3072 -nodes -subj /CN=join -keyout "$KEEP/join.pem" -out "$KEEP/join.crt"
    send recipient "$KEEP/join.crt"
}

# send_grant ENDPOINT LIFETIME [LINE...]. The credentials are encrypted for the new node, so the workstation cannot
# read them.
send_grant() {
    server=$1 lifetime=$2
    shift 2
    received recipient | tail -n 1 | base64 -d >"$KEEP/recipient.crt"
    bootstrap=$(kubeadm token create --ttl "$lifetime" --description "gordian $run" \
        --kubeconfig {path.admin-kubeconfig})
    echo "${bootstrap%.*}" >>"$KEEP/granted"
    pin=$(openssl x509 -in {path.ca-cert} -noout -pubkey | openssl pkey -pubin -outform der | sha256sum | cut -c 1-64)
    printf '%s\n' "$(grep '^apiVersion:' "$KEEP/cluster.yaml")" 'kind: JoinConfiguration' 'discovery:' \
        '  bootstrapToken:' "    apiServerEndpoint: \"$server\"" "    token: $bootstrap" \
        "    caCertHashes: [\"sha256:$pin\"]" "$@" |
        openssl smime -encrypt -binary -aes256 -out "$KEEP/grant" "$KEEP/recipient.crt"
    send grant "$KEEP/grant"
}

open_grant() {
    received grant | tail -n 1 | base64 -d |
        openssl smime -decrypt -binary -inkey "$KEEP/join.pem" -out "$KEEP/join.yaml"
}

grant_join() {
    : disrupts manifest-rewrite # the new node gets what kubeadm-config has, not what this one runs
    cluster_configuration >"$KEEP/cluster.yaml"
    upload=$(kubeadm init phase upload-certs --upload-certs --config "$KEEP/cluster.yaml")
    send_grant "$1" 2h 'controlPlane:' "  certificateKey: \"$(echo "$upload" | tail -n 1)\""
}

# join_node PEER-URL IGNORED-PREFLIGHT-ERRORS
join_node() {
    open_grant
    other=$(host_of "$1")
    printf '%s\n' '  localAPIEndpoint:' \
        "    advertiseAddress: \"$(ip route get "$other" | sed -n 's/.* src \([^ ]*\).*/\1/p')\"" >>"$KEEP/join.yaml"
    [ ! -e {path.kubelet-kubeconfig} ] ||
        fail 'an earlier attempt has partly joined this node: run kubeadm reset here, then resume'
    for pod in $components; do [ ! -e "$manifests/$pod.yaml" ] || mv "$manifests/$pod.yaml" "$KEEP/"; done
    kubeadm join --config "$KEEP/join.yaml" --ignore-preflight-errors="$2"
    rm -f "$KEEP/join.yaml" "$KEEP/join.pem"
}

revoke_join() {
    kube -n kube-system delete secret --ignore-not-found kubeadm-certs $(sed 's/^/bootstrap-token-/' "$KEEP/granted")
}
