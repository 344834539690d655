# Whether the etcd members that were not inspected are running.
# A member is NAME=PEER-URL, and lists are separated by commas.

urls_of() { for entry in $(words "$1"); do echo "${entry#*=}"; done | sort -u | paste -sd , -; }
host_of() { echo "${1%:*}" | sed 's|.*//||' | tr -d '[]'; }

# A completed handshake and a reset both come from a running machine.
port_answers() {
    curl -qgsv -m 2 --noproxy '*' -o /dev/null -w 'connected %{time_connect}\n' "http://$1/" 2>&1 |
        grep -qE '^connected .*[1-9]|Connection refused'
}

# machine_answers PEER-URL. etcd may be stopped or filtered on a machine that is running.
machine_answers() {
    case $1 in http*) address=${1##*/} ;; *) return 1 ;; esac
    [ -n "$(
        for port in "${address##*:}" 22 2379 {port.api} 10250; do
            port_answers "${address%:*}:$port" && echo "$port" &
        done
        ping -n -c 1 -W 2 "$(host_of "$1")" >/dev/null 2>&1 && echo ping
        wait
    )" ]
}

require_fenced() {
    for url in $(words "$1"); do
        ! machine_answers "$url" || fail "the machine of $url is running, although it counted as lost." \
            'If it is part of a healthy majority, leave this recovery and use etcd-member; otherwise fence it again'
    done
}

# kube-proxy puts the external IPs of Services on kube-ipvs0 of every node.
is_local() {
    for address in "$1" $(getent ahosts "$1" | cut -d ' ' -f 1); do
        ! ip -o address | grep -v kube-ipvs0 | grep -qF " $address/" || return 0
    done
    return 1
}

# inspect_vacated MEMBERS: those that cannot be running elsewhere, because this node has their address. Either it has no
# etcd, or that is inspected: a restore by hand leaves a record with the URL http://localhost:2380.
inspect_vacated() {
    [ -n "$name" ] || { [ -z "$(pod_processes etcd)" ] && ! systemctl -q is-active etcd 2>/dev/null; } || return 0
    echo "vacated=$(for url in $(words "$(urls_of "$1")"); do ! is_local "$(host_of "$url")" || echo "$url"; done |
        paste -sd , -)"
}

# inspect_kinship OWN PRIMARY: the members that each of two nodes knows of.
# An empty cluster can have the ID of the old one.
inspect_kinship() {
    [ -n "$name" ] && [ -n "$(urls_of "$2")" ] || return 0
    for url in $(words "$(urls_of "$1")"); do ! listed "$url" "$(urls_of "$2")" || return 0; done
    echo stranger=yes
}

# silent_members MEMBERS VOTERS
silent_members() {
    for entry in $(words "$1"); do listed "${entry#*=}" "$2" || echo "${entry%%=*}"; done | paste -sd , -
}

# former_members SAVED NAMES: the members in a snapshot that no inspected member has succeeded.
former_members() { for entry in $(words "$1"); do listed "${entry%%=*}" "$2" || echo "$entry"; done | paste -sd , -; }

# The WAL records only the address of a member that joined, so another record may have a better name for it.
named_first() {
    words "$1" | tr ' ' '\n' | awk -F = 'index($2, $1) { later = later " " $0; next } { print } END { print later }'
}

# inspect_absent MEMBERS ACCOUNTED-URLS FENCED. Each of the other members is up ("running"), or else unknown.
# Silence may be a partition, so only the operator can vouch for an unknown one.
inspect_absent() {
    absent='' names='' running='' unknown='' hosts=''
    for entry in $(named_first "$1"); do
        url=${entry#*=}
        ! listed "$url" "$2,$absent" || continue
        absent=$absent,$url names=$names,${entry%%=*}
        if machine_answers "$url"; then
            running=$running,${entry%%=*}
            continue
        fi
        listed "${entry%%=*}" "$3" || listed "$(host_of "$url")" "$3" || unknown=$unknown,${entry%%=*}
        [ "$url" = malformed ] || hosts=$hosts,$(host_of "$url")
    done
    printf '%s\n' "absent=${absent#,}" "absent-names=${names#,}" "running=${running#,}" "unknown=${unknown#,}"
    [ -z "$hosts" ] || [ -z "$peer" ] || echo "dial=$(host_of "$peer")$hosts"
}

# inspect_rebuild MEMBERS CONFIGURED ACCOUNTED-URLS FENCED IS-RECORDED
# --initial-cluster and a snapshot may be years old, so they can add members, but never show that there are no others.
inspect_rebuild() {
    label unrecorded test -z "$5"
    if [ -n "$5" ]; then inspect_absent "$1" "$3" "$4"; else inspect_absent "$1,$2" "$3" "$4"; fi
    label api api_serves
}

# inspect_declared NAMES INSPECTED-OR-FENCED
inspect_declared() {
    echo "unlisted=$(for each in $(words "$1"); do listed "$each" "$2" || echo "$each"; done | paste -sd , -)"
}

require_api_down() {
    ! api_serves >/dev/null 2>&1 ||
        fail 'the API still serves data, so etcd runs on nodes that are not listed: roll back, and add them'
}
