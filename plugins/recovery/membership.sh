# Who the etcd members are, and whether the ones that were not inspected are running.
# A member is NAME=PEER-URL, and lists are separated by commas.

urls_of() { for entry in $(words "$1"); do echo "${entry#*=}"; done | sort -u | paste -sd , -; }
host_of() { echo "${1%:*}" | sed 's|.*//||' | tr -d '[]'; }

# Reads etcd's JSON for members. One that never started is named after its host.
# A malformed URL still counts, but is never used.
member_entries() {
    tr '{' '\n' | awk -F '"' '
        {
            url = name = ""
            for (i = 2; i < NF; i++) if ($i == "peerURLs") url = $(i + 2); else if ($i == "name") name = $(i + 2)
        }
        !/"peerURLs"/ { next }
        url !~ /^https?:\/\/([A-Za-z0-9][A-Za-z0-9.-]*|\[[0-9A-Fa-f:]+\]):[0-9]+$/ { url = "malformed" }
        name !~ /^[A-Za-z0-9][A-Za-z0-9._-]*$/ { name = url; gsub(/^.*\/\/\[?|\]?:[0-9]+$/, "", name) }
        { print name "=" url }' | sort -u | paste -sd , -
}

# The database is a bbolt file: https://github.com/etcd-io/bbolt/blob/main/internal/common/page.go
# integers OFFSET WIDTH SIZE, in bytes
integers() { od -An -v -j "$1" -tu"$2" -N "$3" "$database"; }
integer() { integers "$1" "$2" "$2" | tr -d ' '; }
bytes() { dd if="$database" bs=1 skip="$1" count="$2"; }

# bolt_entries PAGE-OFFSET DEPTH: the offset and size of each key below a page, and the size of the value
# that follows it.
bolt_entries() (
    at=$1 depth=$2
    number at depth
    kind=$(integer $((at + 8)) 2) count=$(integer $((at + 10)) 2)
    number kind count && [ "$depth" -le 2 ] && [ "$count" -le 64 ] || exit 0
    integers $((at + 16)) 4 $((count * 16)) | while read -r _ second third fourth; do
        number second third fourth || break
        at=$((at + 16))
        case $kind in
        1) bolt_entries $((third * page)) $((depth + 1)) ;;
        2) echo $((at + second)) "$third" "$fourth" ;;
        esac
    done
)

# recorded_members DATABASE: from the bucket "members". Tenants write most of the file, so it is never searched.
recorded_members() (
    database=$1
    [ "$(integer 16 4)" = 3977042669 ] || exit 0
    page=$(integer 24 4)
    number page || exit 0
    # Of the two meta pages, the one with the later transaction has the current root.
    root=$(for meta in 0 "$page"; do
        number meta
        integers $((meta + 32)) 8 40 | xargs
    done | sort -n -k 5 | tail -n 1 | cut -d ' ' -f 1)
    number root || exit 0
    bolt_entries $((root * page)) 0 | while read -r key size _; do
        number key size && [ "$size" = 7 ] && [ "$(bytes "$key" 7)" = members ] || continue
        # A small bucket has no page of its own, and follows its header.
        root=$(integer $((key + 7)) 8)
        number root || continue
        bolt_entries $((root > 0 ? root * page : key + 23)) 0
    done | while read -r key size length; do
        ! number key size length || [ "$length" -gt 65536 ] || bytes $((key + size)) "$length"
    done | member_entries
) 2>/dev/null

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
    for url in $(words "$1"); do ! machine_answers "$url" || fail "the machine of $url is running: power it off"; done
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

# inspect_absent MEMBERS ACCOUNTED-URLS FENCED. Each of the other members is up ("running"), or else unknown.
# Silence may be a partition, so only the operator can vouch for an unknown one.
inspect_absent() {
    absent='' names='' running='' unknown='' hosts=''
    for entry in $(words "$1"); do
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

# inspect_rebuild RECORDED CONFIGURED ACCOUNTED-URLS FENCED.
# --initial-cluster may be years old, so it only stands in for lost records.
inspect_rebuild() {
    label unrecorded test -z "$(urls_of "$1")"
    if [ -n "$(urls_of "$1")" ]; then inspect_absent "$1" "$3" "$4"; else inspect_absent "$2" "$3" "$4"; fi
    label api api_serves
}

require_api_down() {
    ! api_serves >/dev/null 2>&1 ||
        fail 'the API still serves data, so etcd runs on nodes that are not listed: roll back, and add them'
}
