# Moves nodes to other IPv4 addresses. Every function takes the list OLD=NEW,OLD=NEW.
# https://github.com/kubernetes/kubeadm/issues/338

with_new_addresses() { sed -e "$(echo "$1" | tr , '\n' | sed 's/\./\\./g; s/\(.*\)=\(.*\)/s,\\b\1\\b,\2,g/')"; }
mentions_old_address() { grep -qwF "$(echo "$1" | tr , '\n' | cut -d = -f 1)"; }

# An address may appear only once, so that a repeated step changes nothing.
inspect_addresses() {
    if echo "$1" | tr , '\n' | grep -qvxE '([0-9]{1,3}\.){3}[0-9]{1,3}=([0-9]{1,3}\.){3}[0-9]{1,3}' ||
        [ -n "$(echo "$1" | tr ,= '\n' | sort | uniq -d)" ]; then
        echo malformed=yes
        return
    fi
    inspection=$(inspect_etcd)
    echo "$inspection" | with_new_addresses "$1"
    inspect_authorities
    for pair in $(words "$1"); do
        configured=$(echo "$peer $(flag kube-apiserver advertise-address)" | label moved mentions_old_address "$pair")
        [ -z "$configured" ] || {
            echo "$configured"
            not_a_voter
        }
        if ip -o -4 address | grep -qF " ${pair#*=}/"; then
            echo "address=${pair#*=}"
        elif [ -n "$configured" ]; then
            echo "unassigned=${pair#*=}"
        fi
    done
}

# inspect_unassigned LIST ADDRESSES-OF-ALL-NODES
inspect_unassigned() {
    for pair in $(words "$1"); do listed "${pair#*=}" "$2" || echo "unknown-address=${pair#*=}"; done
}

# change_files LIST FILE...
change_files() {
    addresses=$1
    shift
    for file; do
        [ -f "$file" ] && mentions_old_address "$addresses" <"$file" || continue
        with_new_addresses "$addresses" <"$file" >"$KEEP/edited"
        replace "$file" "$KEEP/edited"
    done
}

# A kubelet that listens on the old address cannot start, and must run before its pods are stopped.
change_kubelet_address() {
    change_files "$1" {path.kubelet-flags} {path.kubelet-config} /etc/default/kubelet /etc/sysconfig/kubelet
}

# The manifest of a running etcd is left as is: a restart could break the quorum.
change_addresses() {
    change_kubelet_address "$1"
    change_files "$1" {path.kubernetes}/*.conf \
        {path.kubernetes}/kubeadm-config.yaml "$stopped"/*.yaml "$manifests/kube-apiserver.yaml" \
        /etc/etcd.env /etc/hosts /root/.kube/config
    # `kubeadm certs renew` would keep the old address.
    for file in {path.apiserver-cert} $(etcd_flag cert-file) $(etcd_flag peer-cert-file); do
        [ -f "$file" ] && alternative_names "$file" | mentions_old_address "$1" || continue
        if [ "$file" = {path.apiserver-cert} ]; then ca={path.ca-cert}; else ca={path.etcd-ca-cert}; fi
        reissue "$file" "$ca" "$(alternative_names "$file" | with_new_addresses "$1")"
        replace "$file" "$KEEP/issued.crt"
    done
}

# Only the address changes, so other clusters and identities in the file stay.
change_login_kubeconfig() {
    choose "${SUDO_USER:-root}"
    as_owner head -c 1048576 "$config" >"$KEEP/copy" 2>/dev/null && mentions_old_address "$1" <"$KEEP/copy" || return 0
    with_new_addresses "$1" <"$KEEP/copy" >"$new" && install_copy
}

update_member() { id=$(member 1 "$name") && ctl member update "$id" --peer-urls "$peer"; }

restart_clients() {
    [ -d "$KEEP/files" ] || return 0
    stop kube-controller-manager kube-scheduler
    start kube-controller-manager kube-scheduler
}

# Through the local API server: the load balancer may still have the old addresses.
update_config_maps() {
    for map in kube-system/kubeadm-config kube-system/kube-proxy kube-public/cluster-info; do
        local_kube -n "${map%/*}" get configmap "${map#*/}" --ignore-not-found -o yaml >"$KEEP/current.yaml"
        mentions_old_address "$1" <"$KEEP/current.yaml" || continue
        cp "$KEEP/current.yaml" "$KEEP/${map#*/}.yaml"
        with_new_addresses "$1" <"$KEEP/current.yaml" | local_kube replace -f -
    done
    [ ! -e "$KEEP/kube-proxy.yaml" ] || local_kube -n kube-system rollout restart daemonset kube-proxy
}
