# Rebuilds etcd and changes its membership. https://etcd.io/docs/v3.6/op-guide/recovery/
# https://etcd.io/docs/v3.6/op-guide/runtime-configuration/
run=${KEEP%/*} run=${run##*/}

inspect_source() { [ -n "$1" ] && ! is_named "$1" || echo eligible=yes; }

require_no_quorum() { ! has_leader || fail 'etcd has a quorum again: roll back this recovery'; }

require_rebuild_possible() {
    need_tools
    restorer >/dev/null || fail "the image of etcd has no etcdutl: install etcdutl $(etcdctl version | minor_version)" \
        "from the etcd release in /usr/local/bin on $name, then start this recovery again"
    snapshot_tool restore --help 2>&1 | grep -q bump-revision ||
        fail 'this etcd cannot bump the revision: 3.4.27, 3.5.10 or later is required'
    require_fenced "$1"
}

revision_field() { sed -n 's/^"Revision" : //p'; }

# Replays the WAL in a temporary etcd on a copy, so the data directory and the manifest never see --force-new-cluster.
# It listens only on sockets in a directory of root. Sets $revision, which is empty if etcd rejects the data.
open_copy() {
    need_tools
    touch "$KEEP/copied"
    rm -rf "$KEEP/copy" "$KEEP/copy.log"
    mkdir -p "$KEEP/copy/data"
    cp -a "$data/member" "$KEEP/copy/data/"
    cd "$KEEP/copy" || exit
    etcd --data-dir data --force-new-cluster --quota-backend-bytes -1 --listen-peer-urls unix://peer:1 \
        --listen-client-urls unix://client:1 --advertise-client-urls unix://client:1 >>"$KEEP/copy.log" 2>&1 &
    server=$! revision=
    trap 'kill -KILL $server 2>/dev/null || :' EXIT
    while [ -z "$revision" ] && kill -0 "$server" 2>/dev/null; do
        sleep 1
        revision=$(etcdctl --endpoints unix://client:1 --command-timeout 2s get health -w fields 2>>"$KEEP/copy.log" |
            revision_field)
        ! grep -q 'etcdserver: corrupt cluster' "$KEEP/copy.log" || break
    done
    [ -z "$revision" ] || quietly etcdctl --endpoints unix://client:1 snapshot save "$KEEP/latest.db"
    kill -KILL "$server" 2>/dev/null || :
    trap - EXIT
    cd /
    rm -rf "$KEEP/copy"
}

report_revision() {
    open_copy
    if [ -n "$revision" ]; then
        echo "$name has revision $revision"
    else
        ! grep -qi 'no space left\|out of memory' "$KEEP/copy.log" ||
            fail "not enough disk space or memory: see $KEEP/copy.log"
        reason=$(grep -a -m 1 '"fatal"\|panic\|^fatal\|fault address\|corrupt cluster' "$KEEP/copy.log") ||
            fail "etcd exited unexpectedly: see $KEEP/copy.log"
        reason=${reason#*\"msg\":}
        echo "the data of $name is damaged and will not be used: ${reason%%,\"stacktrace*}" | cut -c 1-400
    fi
    echo "${revision:-0} $name" >"$KEEP/revision"
    send revision "$KEEP/revision"
}

require_most_recent() {
    newest=$(for message in $(received revision); do echo "$message" | base64 -d; done | sort -n | tail -n 1)
    [ "${newest% *}" -gt 0 ] || fail 'no member has usable data: roll back, and use the recovery etcd-restore'
    [ "$(cut -d ' ' -f 1 "$KEEP/revision")" -ge "${newest% *}" ] ||
        fail "${newest#* } has more recent data: roll back, and start again with the option source=${newest#* }"
}

# Members that lose their data can form an empty cluster, which has a quorum and may even list this member.
require_not_ahead() {
    report_revision
    endpoint=$1
    current=$(retry 60 ctl get health -w fields | revision_field)
    number current || fail 'the other members did not report their revision: check that they are healthy, then resume'
    [ "${revision:-0}" -le "$current" ] ||
        fail "$name has more recent data than the cluster. Roll back. To keep that data, use etcd-quorum with source=$name; to discard it, move $data/member away"
}

# prepare_cluster SNAPSHOT PEER-URL. The new cluster ID locks out old members. The revision bump makes every
# client list again instead of trusting its cache.
# It follows the clock, so that it also exceeds the bump of any earlier recovery.
prepare_cluster() {
    need_tools
    saved=$(revision_of "$1") now=$(date +%s)
    number saved now
    bump=$((now * 100000 - saved))
    [ "$bump" -gt 0 ] || bump=1000000000
    rm -rf "$KEEP/restored"
    quietly snapshot_tool restore "$1" --data-dir "$KEEP/restored" --name "$name" --initial-cluster "$name=$2" \
        --initial-advertise-peer-urls "$2" --initial-cluster-token "$run" --bump-revision "$bump" --mark-compacted
    sync -f "$KEEP"
    echo "prepared a new cluster from revision $saved"
}

prepare_from_file() {
    trusted "$1"
    [ "$(sha256sum <"$1" | cut -c 1-16)" = "$2" ] || fail "$1 has changed since the preview"
    prepare_cluster "$1" "$peer"
}

require_data_unchanged() {
    [ ! -e "$KEEP/copied" ] || [ -z "$(find "$data/member" -newer "$KEEP/copied")" ] ||
        fail 'etcd ran after its data was copied: abandon this recovery, and start a new one'
}

# Within the data directory, which may be a mount point.
move_data_aside() {
    : disrupts etcd-write
    trusted "$data/member"
    [ ! -e "$data/member.before-$run" ] || return 0
    stop etcd
    mkdir -p "$data/member"
    mv "$data/member" "$data/member.before-$run"
    sync "$data"
    echo "the old data is in $data/member.before-$run"
}

start_new_cluster() {
    : disrupts etcd-write
    if [ ! -e "$KEEP/installed" ]; then
        stop etcd
        [ ! -e "$data/member" ] || mv "$data/member" "$data/member.partial-$(date +%s)"
        cp -R "$KEEP/restored/member" "$data/member"
        chown -R --reference="$data" "$data/member"
        sync -f "$data"
        touch "$KEEP/installed"
        sync -f "$KEEP"
    fi
    start_control_plane
    need_tools
    retry 240 ctl alarm disarm # a snapshot includes the alarms of the old members
    retry 60 etcd_healthy "$endpoint"
}

set_etcd_flag() {
    if etcd_is_service; then
        {
            grep -v "^$(variable_of "$1")=" /etc/etcd.env
            echo "$(variable_of "$1")=$2"
        } >"$KEEP/edited"
        replace /etc/etcd.env "$KEEP/edited"
    else
        awk -v flag="--$1=" -v value="$2" '
            index($0, flag) { next }
            { print }
            /^ *- .?--name=/ { sub(/- .*/, "- "); print $0 flag value }' \
            "$(manifest etcd)" >"$KEEP/edited"
        replace "$(manifest etcd)" "$KEEP/edited"
    fi
}

# member COLUMN NAME-OR-URL. The columns are ID, status, name, peer URL, client URL and "is learner".
member() {
    list=$(ctl member list) || return
    echo "$list" | awk -F ', ' -v column="$1" -v wanted="$2" '$3 == wanted || $4 == wanted { print $column }'
}
remove_member() {
    : disrupts etcd-membership
    id=$(member 1 "$1") && { [ -z "$id" ] || ctl member remove "$id"; }
}
add_learner() {
    id=$(member 1 "$peer") && { [ -n "$id" ] || ctl member add "$name" --learner --peer-urls "$peer" >/dev/null; }
}
promote() { [ "$(member 6 "$peer")" = false ] || ctl member promote "$(member 1 "$peer")"; }

# join_cluster CLIENT-URL. A learner does not count toward the quorum until it has caught up.
join_cluster() {
    : disrupts etcd-write
    case $1 in https:*) ;; *) fail "$1 cannot be authenticated" ;; esac
    need_tools
    endpoint=$1
    if [ ! -e "$KEEP/added" ]; then
        stop etcd
        [ ! -e "$data/member" ] || mv "$data/member" "$data/member.partial-$(date +%s)"
        retry 90 add_learner
        list=$(ctl member list)
        initial=$(echo "$list" |
            awk -F ', ' -v name="$name" -v peer="$peer" '{ print ($4 == peer ? name : $3) "=" $4 }' | paste -sd , -)
        case $initial in *[!][a-zA-Z0-9:/.,=_-]*) fail "unexpected member list: $initial" ;; esac
        set_etcd_flag initial-cluster "$initial"
        set_etcd_flag initial-cluster-state existing
        touch "$KEEP/added"
        sync -f "$KEEP"
    fi
    start etcd
    retry 600 promote
    start $components
}

# delete_nodes NAMES URLS: only a Node that has the address of a missing member, since an outdated record can bear
# the name of a live one. A retry keeps what the first attempt saved.
delete_nodes() {
    hosts=$(for url in $(words "$2"); do host_of "$url"; done | paste -sd , -)
    for each in $(words "$1"); do
        addresses=$(kube get node --ignore-not-found -o 'jsonpath={$..addresses[*].address}' -- "$each") || return
        for address in $addresses; do
            listed "$address" "$hosts" || continue
            [ -s "$KEEP/node-$each.yaml" ] || kube get node -o yaml -- "$each" >"$KEEP/node-$each.yaml" || return
            kube delete node --ignore-not-found -- "$each" || return
        done
    done
}
