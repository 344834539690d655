# What a saved snapshot contains. A tenant can put any bytes into an object, so a match counts only once the tree of
# the database shows which record it is in.

# records_at DATABASE: "OFFSET SIZE KEY START" of the value of each record that has one of the matches of grep -ob.
# https://github.com/etcd-io/etcd/blob/main/api/mvccpb/kv.proto
records_at() (
    find_bucket "$1" key 2>/dev/null || exit 0
    DATABASE=$1 awk -F : -v root="$bucket" -v page="$page" '
        function load(offset, size, width, into,  od, line, text) {
            od = sprintf("od -An -v -j %.0f -N %d -tu%d \"$DATABASE\"", offset, size, width)
            while ((od | getline line) > 0) text = text line
            close(od)
            split(text, into, " ")
        }
        # The tree is balanced, so only its first leaf has to be read.
        function descend(offset, depth,  word, i) {
            if (depth != height) load(offset, page, 4, word)
            if (depth == height || word[3] % 65536 != 1) { height = depth; leaves[int(offset / page)] = offset }
            else for (i = 0; i < int(word[3] / 65536) && depth < 9; i++) descend(word[7 + 4 * i] * page, depth + 1)
        }
        function varint(  unit, sum) {
            unit = 1
            do { sum += byte[at] % 128 * unit; unit *= 128 } while (byte[at++] > 127)
            return sum
        }
        function printable(size,  i, text) {
            for (i = at; i < at + size && i in byte; i++)
                text = text (byte[i] > 32 && byte[i] < 127 ? sprintf("%c", byte[i] + 0) : "?")
            return text
        }
        function report(offset, size,  tag, count, key) {
            load(offset, size < 1024 ? size : 1024, 1, byte)
            for (at = 1; at in byte; at += tag % 8 == 2 ? count : 0) {
                tag = varint(); count = varint()
                if (tag == 10) key = printable(count)
                if (tag == 42) printf "%.0f %d %s %s\n", offset + at - 1, count, key, printable(count)
            }
        }
        BEGIN { height = -1 }
        NR == 1 { descend(root, 0) }
        $1 < end { next }
        {
            # A leaf with large values continues on the following pages.
            for (number = int($1 / page); number > 0 && !(number in leaves); number--) continue
            if (number != loaded) load(leaves[loaded = number], page, 4, leaf)
            for (i = 0; i < int(leaf[3] / 65536); i++) {
                value = leaves[number] + 16 + 16 * i + leaf[6 + 4 * i] + leaf[7 + 4 * i]
                if ($1 >= value && $1 < value + leaf[8 + 4 * i]) {
                    end = value + leaf[8 + 4 * i]
                    report(value, end - value)
                }
            }
        }'
)

# has_this_ca SNAPSHOT: in the ConfigMaps that the control plane writes to kube-system.
# shellcheck disable=SC2034 # bytes reads $database
has_this_ca() {
    database=$1 maps='/registry/configmaps/kube-system/(kube-root-ca[.]crt|extension-apiserver-authentication)'
    grep -aobE "$maps" "$1" | records_at "$1" | grep -E "^[0-9]+ [0-9]+ $maps " | while read -r offset size _; do
        bytes "$offset" "$size"
    done | grep -qaF -e "$(sed -n 6p {path.ca-cert})"
}

inspect_snapshot() {
    [ -z "$2" ] || is_named "$2" || return 0
    [ "${1#/}" != "$1" ] && [ -f "$1" ] || return 0
    trusted "$1"
    printf '%s\n' "snapshot=$(sha256sum <"$1" | cut -c 1-16)" "modified=$(date -u -r "$1" +%Y-%m-%dT%H:%M:%SZ)"
    label intact is_intact "$1"
    label kubernetes grep -qaF /registry/namespaces/ "$1"
    [ ! -e {path.ca-cert} ] || label same-ca has_this_ca "$1"
    echo "saved=$(recorded_members "$1")"
}

# The names of the API server's encryption keys.
inspect_encryption() {
    file=$(flag kube-apiserver encryption-provider-config)
    [ -n "$file" ] && file=$(host_path kube-apiserver "$file") && [ -f "$file" ] || return 0
    gt_trusted "$file" || {
        echo ciphers-unread=yes
        return
    }
    echo "ciphers=$(tr -d "\"'" <"$file" | grep -oE 'name: *[A-Za-z0-9][A-Za-z0-9_.-]*' | sed 's/name: *//' |
        sort -u | paste -sd , -)"
}

# needs_other_cipher SNAPSHOT NAMES. No name leaves the node.
# https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/#verifying-that-data-is-encrypted
needs_other_cipher() {
    prefix='k8s:enc:(aescbc|aesgcm|secretbox|kms):v[12]:'
    grep -aobE "${prefix}[A-Za-z0-9_.-]+:" "$1" | awk -F : -v names=",$2," '!index(names, "," $6 ",")' |
        records_at "$1" | cut -d ' ' -f 4 | grep -E "^$prefix" |
        awk -F : -v names=",$2," '!index(names, "," $5 ",") { found = 1; exit } END { exit !found }'
}
