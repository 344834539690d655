# Issues certificates again for the same keys, which stay on their nodes.
# https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
authorities='{path.ca-cert} {path.front-proxy-ca-cert} {path.etcd-ca-cert}'

expiring() { [ -f "$1" ] && ! valid_for 2592000 "$1"; }
signer_of() { case $1 in *.pem) echo "${1%.pem}-key.pem" ;; *) echo "${1%.crt}.key" ;; esac }
issued_by() { openssl verify -no_check_time -no-CApath -partial_chain -CAfile "$2" "$1" >/dev/null 2>&1; }
extension() { openssl x509 -in "$1" -noout -text | sed -n "/X509v3 $2:/ { n; s/^ *//; p; }"; }
alternative_names() { extension "$1" 'Subject Alternative Name' | sed 's/IP Address:/IP:/g'; }
subject_of() { openssl x509 -in "$1" -noout -subject -nameopt compat | sed 's/^subject= *//'; }
# What `kubeadm certs renew` calls each of its certificates, and the file.
# Other files in these directories are not kubeadm's.
renewable() {
    for each in apiserver apiserver-kubelet-client apiserver-etcd-client front-proxy-client; do
        echo "$each={path.pki}/$each.crt"
    done
    for each in server peer healthcheck-client; do echo "etcd-$each={path.pki}/etcd/$each.crt"; done
    for each in admin super-admin controller-manager scheduler; do echo "$each.conf={path.kubernetes}/$each.conf"; done
}

# ends_within SECONDS FILE: false if there is no certificate.
ends_within() {
    [ -f "$2" ] || return 1
    case $2 in *.conf) embedded client-certificate "$2" | base64 -d ;; *) cat "$2" ;; esac |
        openssl x509 -noout -checkend "$1" 2>/dev/null | grep -q 'will expire'
}

embedded() { sed -n "s/^ *$1-data: //p" "$2" | head -n 1; }

# reissue CERTIFICATE CA NAMES: writes $KEEP/issued.crt. The request only carries the subject.
reissue() {
    issued_by "$1" "$2" || fail "$1 was not issued by $2"
    usage=$(extension "$1" 'Extended Key Usage' |
        sed 's/TLS Web Server Authentication/serverAuth/; s/TLS Web Client Authentication/clientAuth/')
    printf '%s\n' basicConstraints=critical,CA:FALSE keyUsage=critical,digitalSignature,keyEncipherment \
        authorityKeyIdentifier=keyid "${usage:+extendedKeyUsage=$usage}" "${3:+subjectAltName=$3}" >"$KEEP/extensions"
    openssl x509 -in "$1" -noout -pubkey >"$KEEP/public"
    quietly openssl req -new -key "$(signer_of "$2")" -subj "$(subject_of "$1")" -out "$KEEP/request"
    # Kubespray issues etcd certificates for a century, and nothing renews them.
    if valid_for 63072000 "$1"; then days=36500; else days=365; fi
    quietly openssl x509 -req -in "$KEEP/request" -force_pubkey "$KEEP/public" -CA "$2" -CAkey "$(signer_of "$2")" \
        -days "$days" -set_serial "0x$(openssl rand -hex 15)" -extfile "$KEEP/extensions" -out "$KEEP/issued.crt"
}

inspect_authorities() {
    for ca in $authorities; do
        [ -f "$ca" ] || continue
        [ -f "$(signer_of "$ca")" ] || echo "external=$ca"
        expiring "$ca" || continue
        echo "expiring-ca=$ca"
        [ "$(grep -c BEGIN "$ca")" = 1 ] &&
            [ "$(openssl x509 -in "$ca" -noout -subject_hash -issuer_hash | uniq | wc -l)" = 1 ] || echo "chained=$ca"
    done
}

inspect_certificates() {
    inspect_authorities
    label kubeadm have kubeadm
    label etcd-service etcd_is_service
    label expiring test -d "$stopped" # an abandoned recovery must be completed
    if [ -e {path.kubelet-kubeconfig} ]; then
        [ -e {path.kubelet-client-cert} ] &&
            [ -z "$(embedded client-certificate {path.kubelet-kubeconfig})" ] || echo unrotated=yes
    fi
    for file in $authorities {path.kubelet-client-cert}; do label expiring expiring "$file"; done
    for entry in $(renewable); do label expiring ends_within 2592000 "${entry#*=}"; done
    printf '%s\n' "due=$(due_files | paste -sd , -)" "renewals=$(due_renewals | paste -sd , -)"
}

has_expiring_ca() {
    embedded certificate-authority "$1" | base64 -d 2>/dev/null | openssl x509 -noout -checkend 2592000 2>/dev/null |
        grep -q 'will expire'
}

due_files() {
    for file in $authorities {path.kubelet-client-cert}; do ! expiring "$file" || echo "$file"; done
    for file in {path.kubernetes}/*.conf; do [ ! -f "$file" ] || ! has_expiring_ca "$file" || echo "$file"; done
    ! has_expiring_serving_certificate || echo {path.kubelet-pki}/kubelet.crt
}

# The new certificates last a year, so one that lasts longer is left as is.
due_renewals() { for entry in $(renewable); do ! ends_within 31449600 "${entry#*=}" || echo "${entry%%=*}"; done; }

# The workloads of kube-system. With an expired CA, only etcd's database still tells. A label has a limited length.
inspect_restarts() {
    keys='/registry/(daemonset|deployment)s/kube-system/'
    echo "restarts=$({
        kube -n kube-system get daemonset,deployment -o name ||
            grep -aobE "$keys" "$data/member/snap/db" | records_at "$data/member/snap/db" | cut -d ' ' -f 3
    } 2>/dev/null | sed -nE "s,^$keys,\\1/,; s,[.]apps/,/,; /^(daemonset|deployment).[a-z0-9.-]+\$/p" | sort -u |
        awk '(size += length($0) + 1) < 2000' | paste -sd , -)"
}

back_up_certificates() {
    back_up {path.pki}/* {path.etcd-pki}/* {path.kubernetes}/*.conf {path.kubelet-client-cert}
    touch "$KEEP/outbox"
    expiring {path.kubelet-client-cert} || return 0
    openssl x509 -in {path.kubelet-client-cert} -out "$KEEP/kubelet.crt"
    send kubelet "$KEEP/kubelet.crt"
}

# sign_certificates FILES, like install_certificates, changes only the files that the plan names.
sign_certificates() {
    for ca in $authorities; do
        [ -f "$ca" ] || continue
        if listed "$ca" "$1" && expiring "$ca"; then
            quietly openssl x509 -in "$ca" -signkey "$(signer_of "$ca")" -days 3650 -out "$KEEP/ca.crt"
            [ "$(public_id "$ca")" = "$(public_id "$KEEP/ca.crt")" ] || fail "$ca does not match its key"
            replace "$ca" "$KEEP/ca.crt"
        fi
        send issued "$ca"
    done
    for message in $(received kubelet); do
        echo "$message" | base64 -d >"$KEEP/old.crt"
        subject_of "$KEEP/old.crt" | grep -qx '.O=system:nodes.CN=system:node:[a-z0-9.-]*' ||
            fail 'a node sent a certificate that is not that of a kubelet'
        reissue "$KEEP/old.crt" {path.ca-cert} ''
        send issued "$KEEP/issued.crt"
    done
}

install_certificates() {
    wanted=$(for file in $authorities {path.kubelet-client-cert}; do
        ! listed "$file" "$1" || ! expiring "$file" || echo "$(public_id "$file") $file"
    done)
    for message in $(received issued); do
        echo "$message" | base64 -d | openssl x509 -out "$KEEP/new.crt"
        for file in $(echo "$wanted" | sed -n "s/^$(public_id "$KEEP/new.crt") //p"); do
            {
                cat "$KEEP/new.crt"
                sed '/BEGIN CERTIFICATE/,/END CERTIFICATE/d' "$file"
            } >"$KEEP/edited"
            replace "$file" "$KEEP/edited"
        done
    done
    for file in $(grep -ls certificate-authority-data {path.kubernetes}/*.conf); do
        listed "$file" "$1" || continue
        embedded certificate-authority "$file" | base64 -d >"$KEEP/old.crt"
        expiring "$KEEP/old.crt" && [ "$(public_id "$KEEP/old.crt")" = "$(public_id {path.ca-cert})" ] || continue
        with_current_ca <"$file" >"$KEEP/edited"
        replace "$file" "$KEEP/edited"
    done
}

with_current_ca() { sed "s|\(certificate-authority-data: \)[A-Za-z0-9+/=]*|\1$(base64 -w 0 {path.ca-cert})|"; }

# renew_control_plane NAMES. Without a kubeconfig, kubeadm does not wait for the API server. It keeps the names of
# each certificate.
renew_control_plane() {
    for entry in $(renewable); do
        listed "${entry%%=*}" "$1" && ends_within 31449600 "${entry#*=}" || continue
        rewritten=$(readlink -e "${entry#*=}" "$(signer_of "${entry#*=}")" || :)
        for file in $rewritten; do keep_edit "$file"; done
        quietly kubeadm certs renew "${entry%%=*}" --cert-dir {path.pki} --kubeconfig "$KEEP/none"
        for file in $rewritten; do note_written "$file"; done
        echo "renewed ${entry#*=}"
    done
    quietly openssl verify -CAfile {path.ca-cert} {path.apiserver-cert}
}

has_expiring_serving_certificate() {
    expiring {path.kubelet-pki}/kubelet.crt && subject_of {path.kubelet-pki}/kubelet.crt | grep -q '@[0-9]*$'
}

# The kubelet creates its self-signed serving certificate only if there is none.
discard_serving_certificate() {
    if has_expiring_serving_certificate; then
        mv {path.kubelet-pki}/kubelet.crt {path.kubelet-pki}/kubelet.key "$KEEP/"
    fi
}

# restart_control_plane HAD-LEADER: while etcd has a quorum, this node serves again before the next one stops.
# That cannot happen while the other members still have an expired CA in memory.
restart_control_plane() {
    discard_serving_certificate
    stop_control_plane
    start_control_plane
    [ -z "$name" ] || [ -n "$1" ] || return 0
    for ca in $authorities; do [ ! -e "$KEEP/files$ca" ] || valid_for 0 "$KEEP/files$ca" || return 0; done
    [ -z "$name" ] || retry 300 etcd_healthy "$endpoint"
    await_control_plane
}

kubelet_authenticates() {
    systemctl is-active -q kubelet &&
        kubectl --kubeconfig {path.kubelet-kubeconfig} --cache-dir= --request-timeout=10s \
            get service kubernetes >/dev/null
}

ca_published() {
    [ "$(kube -n kube-system get configmap kube-root-ca.crt -o 'jsonpath={.data.ca\.crt}')" = "$(cat {path.ca-cert})" ]
}

publish_ca() {
    kube -n kube-public get configmap cluster-info -o yaml >"$KEEP/cluster-info.yaml"
    with_current_ca <"$KEEP/cluster-info.yaml" | kube replace -f -
    retry 180 ca_published
}

restart_workloads() {
    for workload in $(words "$1"); do
        found=$(kube -n kube-system get --ignore-not-found -o name "$workload")
        [ -z "$found" ] || kube -n kube-system rollout restart "$workload"
    done
}
