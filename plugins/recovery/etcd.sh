# Inspects and backs up etcd, as a static pod or as etcd.service.

variable_of() { echo "ETCD_$1" | tr a-z- A-Z_; }
etcd_flag() {
    if etcd_is_service; then
        sed -n "s/^$(variable_of "$1")=//p" /etc/etcd.env | tr -d "\"'" | tail -n 1
    else
        flag etcd "$1"
    fi
}

name=$(etcd_flag name) data=$(etcd_flag data-dir) peer=$(etcd_flag initial-advertise-peer-urls)
client=$(etcd_flag advertise-client-urls | cut -d , -f 1)
endpoint=$(etcd_flag listen-client-urls | tr , '\n' | grep -m 1 '//127\.' || echo "$client")

# The peer port negotiates HTTP/2, but does not serve it.
http() {
    curl -qgfsS --http1.1 -m 4 --noproxy '*' --cacert "$(etcd_flag trusted-ca-file)" \
        --cert "$(etcd_flag peer-cert-file)" --key "$(etcd_flag peer-key-file)" "$@"
}
metric() { printf '%s\n' "$metrics" | awk -v name="etcd_server_$1" '$1 == name { printf "%.0f", $2 }'; }
etcd_healthy() { http "$1/health" | grep -q '"health":"true"'; }

# The metrics port needs no certificate, so it also answers after they have expired.
has_leader() {
    { http "$endpoint/metrics" || http "$(etcd_flag listen-metrics-urls | cut -d , -f 1)/metrics"; } 2>/dev/null |
        grep -qx 'etcd_server_has_leader 1'
}

cluster_id() { http -i "$1/members" 2>/dev/null | tr -d '\r' | sed -n 's/^x-etcd-cluster-id: //Ip'; }

# Unlike `member list`, the peer port answers without a quorum.
inspect_etcd() {
    [ -n "$name" ] || return 0
    printf '%s\n' etcd=yes "name=$name" "peer=$peer" "client=$client"
    label custom has_custom_layout
    trusted "$data/member"
    label tools has_tools
    has_image || ! has_host_tools || label mismatch host_tools_differ
    label space has_space
    valid_for 0 "$(etcd_flag peer-cert-file)" && valid_for 0 "$(etcd_flag cert-file)" || echo etcd-expired=yes
    label data test -s "$data/member/snap/db" -a -d "$data/member/wal"
    [ -d "$data/member" ] || label moved-aside ls -d "$data"/member.before-*
    cluster=$(cluster_id "$peer")
    find_members "$data/member" "$(http "$peer/members" 2>/dev/null | member_entries)"
    label recorded test "$membership" != unknown
    printf '%s\n' "members=$members" "peers=$(urls_of "$members")" "initial=$(etcd_flag initial-cluster)"
    label leader has_leader
    if metrics=$(http "$endpoint/metrics" 2>/dev/null); then
        printf '%s\n' responds=1 "index=$(metric proposals_committed_total)"
        case $(metric is_learner):$(metric has_leader) in
        1:*) echo learner=yes ;;
        *:1) printf '%s\n' "quorum=${cluster:-unknown-$name}" "voter=$peer" votes=1 ;;
        esac
    else
        echo "index=$(wal_index 2>/dev/null)"
    fi
}

has_custom_layout() {
    case $data:$peer in *,*) return 0 ;; [/]?*:https:*) ;; *) return 0 ;; esac
    [ -z "$(etcd_flag wal-dir)" ] && [ ! -h "$data/member" ] || return 0
    ! etcd_is_service && ! manifest_values etcd | grep -qx " *path: $data"
}

has_host_tools() { have etcd && have etcdctl && have etcdutl; }
has_image() { ! etcd_is_service && ctr -n k8s.io images ls -q 2>/dev/null | grep -qxF "$(image etcd)"; }
has_tools() { has_image || has_host_tools; }

minor_version() { grep -oE '[0-9]+\.[0-9]+' | head -n 1; }

# Another minor version of etcd may rewrite the data into a form that the member cannot read.
host_tools_differ() {
    if etcd_is_service; then wanted=$(etcd --version | minor_version); else wanted=$(image_tag etcd | minor_version); fi
    [ -n "$wanted" ] || return 1
    [ "$(etcd --version | minor_version) $(etcdctl version | minor_version) $(etcdutl version | minor_version)" \
        != "$wanted $wanted $wanted" ]
}

# For two snapshots, a working copy, the restored data and the binaries.
has_space() {
    size=$(du -sk "$data/member" | cut -f 1)
    number size || :
    for directory in "$KEEP" "$data"; do
        [ ! -d "$directory" ] ||
            [ "$(df -Pk "$directory" | awk 'END { print $4 }')" -gt $((size * 5 + 400000)) ] || return 1
    done
}

# The commit index of the last HardState record (type 3) in the WAL; the database lags behind it.
# It only ranks the members:
# require_most_recent decides. https://github.com/etcd-io/etcd/blob/main/server/storage/wal/walpb/record.proto
wal_index() {
    for wal in "$data"/member/wal/*.wal; do :; done
    offset=$(grep -obUaP '\x08(?=\x03\x10.{1,5}\x1a[\x06-\x21]\x08)' "$wal" | tail -n 1 | cut -d : -f 1)
    od -An -v -tu1 -j "${offset:-0}" -N 262144 "$wal" | awk '
        function field(tag,  value, unit) {
            if (byte[at++] != tag) bad = 1
            unit = 1
            do { value += byte[at] % 128 * unit; unit *= 128 } while (byte[at++] > 127)
            return value
        }
        { for (i = 1; i <= NF; i++) byte[count++] = $i }
        END {
            for (i = 0; i < count; i++) {
                if (byte[i] != 8 || byte[i + 1] != 3) continue
                at = i + 2; bad = 0
                field(16); field(26); field(8); field(16); commit = field(24)
                if (!bad) last = commit
            }
            if (last) printf "%.0f", last
        }'
}

is_named() { [ -n "$1" ] && { [ "$1" = "$name" ] || [ "$1" = "$(uname -n)" ]; }; }
not_a_voter() { printf '%s\n' quorum= voter= votes=; }

# has_majority MEMBERS VOTERS
has_majority() {
    total=0 count=0
    for url in $(words "$1"); do
        total=$((total + 1))
        ! listed "$url" "$2" || count=$((count + 1))
    done
    [ $((count * 2)) -gt "$total" ]
}

# Takes the binaries from the image of the member: they match its data, and work while the pod is down.
need_tools() {
    trusted "$data/member"
    if [ ! -d "$KEEP/bin" ] && has_image; then
        mkdir -p "$KEEP/image" "$KEEP/bin.new"
        ctr -n k8s.io images unmount --rm "$KEEP/image" >/dev/null 2>&1 || :
        ctr -n k8s.io images mount "$(image etcd)" "$KEEP/image" >/dev/null
        for binary in etcd etcdctl etcdutl; do
            cp "$KEEP/image/usr/local/bin/$binary" "$KEEP/bin.new/" 2>/dev/null || :
        done
        ctr -n k8s.io images unmount --rm "$KEEP/image" >/dev/null
        sync -f "$KEEP"
        mv "$KEEP/bin.new" "$KEEP/bin"
    fi
    PATH=$KEEP/bin:$PATH
    etcdctl version >/dev/null || fail "cannot run etcdctl from $KEEP/bin: is the file system mounted noexec?"
}

# Prints the program that can restore, if any. The etcdctl of 3.6 cannot, and kubeadm's images up to 3.6.4 have no
# etcdutl. The node's own etcdutl must be of the member's minor version.
restorer() {
    if etcdctl snapshot restore --help 2>&1 | grep -e --data-dir >/dev/null; then
        echo etcdctl
    else
        [ "$(etcdutl version 2>/dev/null | minor_version)" = "$(etcdctl version | minor_version)" ] && echo etcdutl
    fi
}
snapshot_tool() { "$(restorer)" snapshot "$@"; }
# A saved snapshot ends with its SHA-256.
is_intact() {
    [ "$(head -c -32 "$1" | sha256sum | cut -c 1-64)" = "$(tail -c 32 "$1" | od -An -v -tx1 | tr -d ' \n')" ]
}
ctl() {
    etcdctl --endpoints "$endpoint" --cacert "$(etcd_flag trusted-ca-file)" --cert "$(etcd_flag peer-cert-file)" \
        --key "$(etcd_flag peer-key-file)" "$@"
}
quietly() { "$@" >"$KEEP/last.log" 2>&1 || fail "$(tail -n 5 "$KEEP/last.log")"; }
revision_of() { snapshot_tool status "$1" 2>/dev/null | cut -d , -f 2 | tr -d ' '; }

keep_upload() {
    is_intact "$KEEP/upload" || {
        rm -f "$KEEP/upload"
        fail "the file fails its checksum: it is damaged, or was not made by etcdctl snapshot save"
    }
    # The name keeps it from counting as a recent backup: a copy of any age can have today's date.
    mv "$KEEP/upload" "$KEEP/uploaded.db"
    echo "verified $KEEP/uploaded.db"
}

# A test restore also finds a database that was damaged before it was saved.
take_snapshot() {
    need_tools
    quietly ctl snapshot save "$KEEP/snapshot.db"
    is_intact "$KEEP/snapshot.db" || fail "the checksum of $KEEP/snapshot.db is wrong: check the disk"
    verified="its checksum only, since etcdutl $(etcdctl version | minor_version) is not installed"
    if restorer >/dev/null; then
        rm -rf "$KEEP/test-restore"
        quietly snapshot_tool restore "$KEEP/snapshot.db" --data-dir "$KEEP/test-restore"
        rm -rf "$KEEP/test-restore"
        verified="revision $(revision_of "$KEEP/snapshot.db")"
    fi
    ln -sf snapshot.db "$KEEP/download"
    echo "verified $KEEP/snapshot.db: $verified, $(du -k "$KEEP/snapshot.db" | cut -f 1) KiB"
}

# verify_cluster CLIENT-URLS [PEER-URLS]. Each half of a split cluster is healthy, too, but has its own leader.
verify_cluster() {
    leaders=0
    for url in $(words "$1"); do
        etcd_healthy "$url" || fail "etcd at $url is not healthy"
        ! http "$url/metrics" | grep -x 'etcd_server_is_leader 1' >/dev/null || leaders=$((leaders + 1))
    done
    [ "$leaders" -le 1 ] || fail "etcd has $leaders leaders: its members form separate clusters"
    [ "$(for url in $(words "${2-}"); do cluster_id "$url"; done | sort -u | wc -l)" -le 1 ] ||
        fail 'the etcd members have different cluster IDs'
    [ ! -e "$(manifest kube-apiserver)" ] || local_api_ready >/dev/null
}
