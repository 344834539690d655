# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC1083,SC2154 # named paths are filled in, and the caller sets `write`
#
# Runs the node's own kubeadm in a temporary directory. The print_ functions write nothing else, nor do the others
# unless `write` is set. Whatever fails ends the script with one line.

fail() {
    echo "$*"
    exit 1
}

kube() {
    for conf in {path.admin-kubeconfig} {path.kubelet-kubeconfig}; do
        ! kubectl --cache-dir=/dev/null --kubeconfig "$conf" --request-timeout=4s "$@" 2>/dev/null || return 0
    done
    return 1
}

# A value ends before the byte 032 in etcd's file. That also has earlier revisions, so they must all agree.
stored_configuration() {
    tr -d '\0' <{path.etcd-data}/member/snap/db | awk '
        BEGIN { RS = "\032" }
        /\nkind: ClusterConfiguration\n/ && match($0, /apiServer:/) &&
            !seen[text = substr($0, RSTART)]++ { count++; only = text }
        END { if (count != 1) exit 1; printf "%s", only }'
}

# The address that kubeadm was given, from where an edit of a flag does not reach.
local_endpoint() {
    sed -n 's/^ *kubeadm.*advertise-address.endpoint: *//p' {path.manifests}/kube-apiserver.yaml |
        grep ':[0-9][0-9]*.\{0,1\}$' ||
        sed -n 's,^ *server: *https://,,p' {path.scheduler-kubeconfig} {path.controller-manager-kubeconfig}
}

node_name() {
    openssl x509 -in {path.kubelet-client-cert} -noout -subject |
        sed -n 's/.*system:node:\([a-z0-9.-]*\).*/\1/p' | grep . ||
        hostname | tr '[:upper:]' '[:lower:]'
}

temporary() {
    new=$(mktemp -d /run/gordian.XXXXXX) || exit
    trap 'rm -rf "$new"' EXIT
}

# Writes $new/cluster and $new/node.
configure() {
    command -v kubeadm >/dev/null || fail 'kubeadm is not installed'
    temporary
    {
        kube -n kube-system get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}' ||
            stored_configuration
    } >"$new/cluster" 2>/dev/null
    grep -q '^kind: ClusterConfiguration' "$new/cluster" ||
        fail 'the API is down, and etcd on this node does not have exactly one version of the ConfigMap kubeadm-config'
    endpoint=$(local_endpoint 2>/dev/null | head -n 1 | tr -d "[]\"'")
    {
        printf -- '\n---\n%s\nkind: InitConfiguration\n' "$(grep '^apiVersion:' "$new/cluster")"
        printf 'nodeRegistration: {name: "%s"}\n' "$(node_name 2>/dev/null)"
        [ -z "$endpoint" ] ||
            printf 'localAPIEndpoint: {advertiseAddress: "%s", bindPort: %s}\n' "${endpoint%:*}" "${endpoint##*:}"
    } >"$new/node"
}

phase() {
    cat "$new/cluster" "$new/node" >"$new/config"
    mkdir -p "$new/out"
    KUBEADM_INIT_DRYRUN_DIR=$new/out kubeadm init phase "$@" --config "$new/config" >"$new/printed" 2>"$new/log" ||
        fail "kubeadm: $(grep -v '^To see the stack\|^[IW][0-9]' "$new/log" | tail -n 1)"
}

print_manifest() {
    configure
    if [ "$1" = etcd ]; then
        [ -d {path.etcd-data}/member ] || fail 'etcd has no data here, so its manifest would start a new, empty cluster'
        phase etcd local --dry-run
    else
        phase control-plane "${1#kube-}" --dry-run
    fi
    cat "$new/out/$1.yaml"
}

print_kubelet_file() {
    configure
    printf -- '---\n' >>"$new/node"
    kube -n kube-system get configmap kubelet-config -o 'jsonpath={.data.kubelet}' >>"$new/node" ||
        fail 'the ConfigMap kubelet-config cannot be read'
    phase kubelet-start --dry-run
    cat "$new/out/$1"
}

print_add_on() {
    configure
    phase addon "$1" --print-manifest --kubeconfig {path.admin-kubeconfig}
    cat "$new/printed"
}

# The names in the configuration's block $1, and those that the certificate $2 has now.
names_for() {
    {
        awk -v block="$1:" '/^[a-zA-Z]/ { inside = $1 == block } $1 != "-" { list = inside && /SANs:/ }
            list && $1 == "-" { print $2 }' "$new/cluster"
        openssl x509 -in "$2" -noout -text 2>/dev/null | sed -n '/Subject Alternative Name/{n;p;}' | tr , '\n' |
            sed -n 's/^ *DNS://p; s/^ *IP Address://p'
    } | tr -d "\"'" | sort -u | sed 's/.*/"&"/' | paste -s -d , -
}

# $1 is the path of the pair below the PKI directory, without a suffix.
make_certificate() {
    configure
    case $1 in etcd/* | *-etcd-*) ca=etcd/ca ;; front-*) ca=front-proxy-ca ;; *) ca=ca ;; esac
    mkdir -p "$new/pki/etcd"
    cp {path.pki}/"$ca.crt" {path.pki}/"$ca.key" "$(dirname "$new/pki/$ca")" 2>/dev/null ||
        fail "this node lacks $ca.crt or $ca.key"
    case $1 in etcd/*) block=etcd ;; *) block=apiServer ;; esac
    names=$(names_for "$block" {path.pki}/"$1.crt")
    {
        awk '/^[a-zA-Z]/ { keep = $1 !~ /^(apiServer|etcd|certificatesDir):/ } keep' "$new/cluster"
        printf 'certificatesDir: "%s"\napiServer: {certSANs: [%s]}\n' "$new/pki" "$names"
        printf 'etcd: {local: {serverCertSANs: [%s], peerCertSANs: [%s]}}\n' "$names" "$names"
    } >"$new/own" && mv "$new/own" "$new/cluster"
    phase certs "$(echo "$1" | tr / -)"
    [ -n "$write" ] || return 0
    install -m 644 "$new/pki/$1.crt" {path.pki}/"$1.crt" && install -m 600 "$new/pki/$1.key" {path.pki}/"$1.key"
}

make_kubeconfig() {
    configure
    phase kubeconfig "$1" --kubeconfig-dir "$new/out"
    [ -z "$write" ] || install -m 600 "$new/out/$1.conf" {path.kubernetes}/"$1.conf"
}

# As a join leaves it: kubeadm's phase would embed a certificate that the kubelet cannot rotate. $1 is the server.
make_kubelet_kubeconfig() {
    [ -s {path.kubelet-client-cert} ] || fail 'the kubelet has no client certificate'
    [ -n "$1" ] || fail 'no other kubeconfig names the API server: diagnose a control plane node too'
    temporary
    set_in() { kubectl --cache-dir=/dev/null --kubeconfig "$new/conf" config "$@" >/dev/null || exit; }
    set_in set-cluster default-cluster --server "$1" --certificate-authority {path.ca-cert} --embed-certs
    set_in set-credentials default-auth --client-certificate {path.kubelet-client-cert} \
        --client-key {path.kubelet-client-cert}
    set_in set-context default-context --cluster default-cluster --user default-auth --namespace default
    set_in use-context default-context
    [ -z "$write" ] || install -m 600 "$new/conf" {path.kubelet-kubeconfig}
}

derive_public_key() {
    temporary
    openssl pkey -in {path.service-account-key} -pubout -out "$new/public" 2>/dev/null ||
        fail 'the signing key cannot be read'
    [ -z "$write" ] || install -m 600 "$new/public" {path.service-account-public}
}
