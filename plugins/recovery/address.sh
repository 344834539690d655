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

kubelet_files='{path.kubelet-flags} {path.kubelet-config} /etc/default/kubelet /etc/sysconfig/kubelet'

# inspect_files LIST IS-STOPPED. The manifest of a running etcd is left as is: a restart could break the quorum.
inspect_files() {
    if [ -n "$2" ]; then pods="etcd $components"; else pods=kube-apiserver; fi
    echo "files=$({
        for file in $kubelet_files {path.kubernetes}/*.conf {path.kubernetes}/kubeadm-config.yaml \
            /etc/etcd.env /etc/hosts /root/.kube/config; do
            [ ! -f "$file" ] || ! mentions_old_address "$1" <"$file" || echo "$file"
        done
        for pod in $pods; do ! manifest_values "$pod" | mentions_old_address "$1" || echo "$manifests/$pod.yaml"; done
        for file in {path.apiserver-cert} $(etcd_flag cert-file) $(etcd_flag peer-cert-file); do
            [ ! -f "$file" ] || ! alternative_names "$file" | mentions_old_address "$1" || echo "$file"
        done
    } | sort -u | paste -sd , -)"
}

# change_file LIST FILE
change_file() {
    [ -f "$2" ] && mentions_old_address "$1" <"$2" || return 0
    with_new_addresses "$1" <"$2" >"$KEEP/edited"
    replace "$2" "$KEEP/edited"
}

# `kubeadm certs renew` would keep the old address.
change_certificate() {
    alternative_names "$2" | mentions_old_address "$1" || return 0
    if [ "$2" = {path.apiserver-cert} ]; then ca={path.ca-cert}; else ca={path.etcd-ca-cert}; fi
    reissue "$2" "$ca" "$(alternative_names "$2" | with_new_addresses "$1")"
    replace "$2" "$KEEP/issued.crt"
}

# change_kubelet_address LIST FILES. A kubelet that listens on the old address cannot start, and must run before its
# pods are stopped.
change_kubelet_address() { for file in $kubelet_files; do ! listed "$file" "$2" || change_file "$1" "$file"; done; }

# change_addresses LIST FILES
change_addresses() {
    for file in $(words "$2"); do
        case $file in
        "$manifests/"*) change_file "$1" "$(manifest "$(basename "$file" .yaml)")" ;;
        {path.apiserver-cert} | "$(etcd_flag cert-file)" | "$(etcd_flag peer-cert-file)")
            change_certificate "$1" "$file"
            ;;
        *) change_file "$1" "$file" ;;
        esac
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
