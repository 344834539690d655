# Who the etcd members are, by etcd's own records. The diagnosis, the quorum guard and the recoveries all rely on this.
# --initial-cluster is no record: on the first node, it never shows the members that joined later.
# Tenants write most of the database and of the WAL, so both are parsed, and never searched.
# A member is NAME=PEER-URL, and lists are separated by commas.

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

# find_bucket DATABASE NAME: sets $database, the size $page, and the offset $bucket of its first page.
find_bucket() {
  database=$1
  [ "$(integer 16 4)" = 3977042669 ] || return
  page=$(integer 24 4)
  number page || return
  # Of the two meta pages, the one with the later transaction has the current root.
  root=$(for meta in 0 "$page"; do
    number meta
    integers $((meta + 32)) 8 40 | xargs
  done | sort -n -k 5 | tail -n 1 | cut -d ' ' -f 1)
  number root || return
  bucket=$(bolt_entries $((root * page)) 0 | while read -r key size _; do
    number key size && [ "$size" = "${#2}" ] && [ "$(bytes "$key" "$size")" = "$2" ] || continue
    # A small bucket has no page of its own, and follows its header.
    root=$(integer $((key + size)) 8)
    ! number root || echo $((root > 0 ? root * page : key + size + 16))
  done)
  number bucket
}

# database_members DATABASE: a line for each, with its ID directly followed by its JSON.
database_members() (
  find_bucket "$1" members || exit 0
  bolt_entries "$bucket" 0 | while read -r key size length; do
    number key size length && [ "$size" -le 16 ] && [ "$length" -le 65536 ] || continue
    bytes "$key" $((size + length))
    echo
  done
) 2>/dev/null

recorded_members() { database_members "$1" | member_entries; }

# replay_members DIRECTORY SNAPSHOT SEGMENTS: applies the membership changes of the raft log to the members on standard
# input, and prints their JSON. Fails if there is a gap between the raft snapshot and the end of the log.
# An ID is never used again after its removal, so the order of the records does not matter.
# https://github.com/etcd-io/raft/blob/main/raftpb/raft.proto
# https://github.com/etcd-io/etcd/blob/main/server/storage/wal/walpb/record.proto
replay_members() {
  MEMBER_DIRECTORY=$1 awk -v snapshot="$2" -v segments="$3" '
        function dump(name, options) { return "od -An -tx8 -w4096 " options " \"$MEMBER_DIRECTORY/" name "\"" }
        function load(name) { if (od) close(od); od = dump(name, "-v"); base = -4096; at = ended = 0 }
        function byte(  offset, digits) {
            for (; at >= base + 4096 && !ended; base += 4096) ended = (od | getline line) <= 0
            offset = at++ - base
            digits = ended ? "" : substr(line, int(offset / 8) * 17 + 16 - offset % 8 * 2, 2)
            if (digits == "") ended = 1
            return hex[digits] + 0
        }
        function varint(  each, unit, sum) {
            unit = 1
            do { each = byte(); sum += each % 128 * unit; unit *= 128 } while (each > 127)
            return sum
        }
        # In hexadecimal, because awk would round 64 bits.
        function identifier(  each, unit, sum, digits) {
            unit = 1
            do {
                each = byte(); sum += each % 128 * unit
                for (unit *= 128; unit >= 16; unit /= 16) {
                    digits = sprintf("%x", sum % 16) digits; sum = int(sum / 16)
                }
            } while (each > 127)
            digits = sprintf("%x", sum) digits
            sub(/^0+/, "", digits)
            return digits
        }
        function nested(field) {
            if (field == "record.3") return inner["record." got["record.1"]]
            return field == "entry.4" && got["entry.1"] == 1 ? "change" : inner["in " field]
        }
        # Sets got[KIND.FIELD-NUMBER] from a protobuf message.
        function message(kind, end,  tag, field, limit) {
            while (at < end) {
                tag = varint(); field = kind "." int(tag / 8)
                if (ended || tag < 8 || (tag % 8 != 0 && tag % 8 != 2)) return
                if (tag % 8 == 0) {
                    if (kind == "conf" && tag <= 16) { members[identifier()]; got["conf"] = 1 }
                    else got[field] = field == "change.3" ? identifier() : varint()
                    continue
                }
                limit = varint(); limit += at
                if (limit > end) return
                if (field == "change.4") while (at < limit && !ended) got[field] = got[field] sprintf("%c", byte())
                else if (nested(field)) message(nested(field), limit)
                at = limit
            }
        }
        function describe(id, json) {
            members[id]
            sub(/^[^{]*./, "", json); gsub(/\\|"peerURLs":null|"name":""|[{}]/, "", json)
            described[id] = described[id] "," json
        }
        # The members are known up to the index "known", and the entries from "first" to "last" have no gap.
        function apply(  id, position) {
            if (got["conf"] && got["meta.2"] + got["mark.1"] > known) known = got["meta.2"] + got["mark.1"]
            if (position = got["entry.3"]) {
                if (position > last + 1 || position < first) first = position
                if (got["entry.1"] && got["change.3"] == "") first = position + 1
                last = position
                # A removal counts once it is committed. Until then, a new leader may overwrite it.
                for (id in removing) if (removing[id] >= position) removing[id] = 0
                if (got["change.2"] == 1) removing[got["change.3"]] = position
                else if (got["change.3"] != "") describe(got["change.3"], got["change.4"])
            }
            for (id in removing) if (removing[id] && removing[id] <= got["state.3"] + 0) removed[id]
            split("", got)
        }
        # True if only zeros follow the last frame. A segment is preallocated, so one that just ends was cut.
        function frames(name,  size, padding, begin, rest, clean) {
            for (load(name); !ended; at = begin + 8 + size + padding % 8) {
                begin = at
                size = byte(); size += byte() * 256; size += byte() * 65536; size += byte() * 16777216
                at += 3; padding = byte()
                if (!size || size > 67108864 || (size + padding) % 8) break
                message("record", at + size); apply()
            }
            rest = dump(name, sprintf("-j %.0f", begin)); clean = !ended
            while (clean && (rest | getline line) > 0) clean = line !~ /[1-9a-f]/
            close(rest)
            return clean
        }
        BEGIN {
            for (i = 0; i < 256; i++) hex[sprintf("%02x", i)] = i
            inner["record.2"] = "entry"; inner["record.3"] = "state"; inner["record.5"] = "mark"
            inner["in mark.3"] = inner["in meta.1"] = "conf"
            inner["in file.2"] = "snapshot"; inner["in snapshot.2"] = "meta"
        }
        match($0, /^[0-9a-f]+/) { describe(substr($0, 1, RLENGTH), $0) }
        END {
            if (snapshot != "") { load("snap/" snapshot); message("file", 1073741824); apply() }
            count = split(segments, segment, " ")
            for (i = 1; i <= count; i++) whole = frames("wal/" segment[i])
            for (id in members) {
                if (described[id] !~ /peerURLs/) described[id] = "\"peerURLs\":[\"\"],\"name\":\"" id "\"" described[id]
                if (!(id in removed)) print "{" described[id] "}"
            }
            exit !(whole && (last || known) && first <= known + 1)
        }'
}

# stored_members DIRECTORY: sets $members from the database, the raft snapshot and the WAL in a directory "member".
# Fails unless that list is complete: the database has one, or the log has no gap.
stored_members() {
  raft=$(ls "$1/snap" 2>/dev/null | grep -xE '[0-9a-f]{16}-[0-9a-f]{16}\.snap' | tail -n 1)
  # A segment is named after its first index. Those that the snapshot covers are left out.
  segments=$(ls "$1/wal" 2>/dev/null | grep -xE '[0-9a-f]{16}-[0-9a-f]{16}\.wal' | awk -v raft="$raft" '
        "x" substr($0, 18, 16) <= "x" substr(raft, 18, 16) { list = "" } { list = list " " $0 } END { print list }')
  saved=$(database_members "$1/snap/db") replayed=yes
  members=$({
    # Its data is the v2 store, to which Kubernetes writes nothing.
    [ -z "$raft" ] ||
      grep -aoE '"Path":"/0/members/[0-9a-f]+/[A-Za-z]+"[^{}]*[{][^{}]*' "$1/snap/$raft" | cut -c 20-
    printf '%s\n' "$saved"
  } | replay_members "$1" "$raft" "$segments" 2>/dev/null) || replayed=
  members=$(printf '%s\n' "$members" | member_entries)
  [ -n "$members" ] && [ -n "$saved$replayed" ]
}

# A first member that has lost all its data founds a new cluster, whose records name nobody else. The others still call.
is_called_by_strangers() {
  {
    ls -t "${ROOT-}"/var/log/pods/kube-system_etcd-*/etcd/*.log | head -n 2 | while read -r log; do
      tail -n 500 "$log"
    done
    journalctl -q -u etcd.service -n 500 -o cat
  } 2>/dev/null | grep -qE '"msg":"(failed to find remote peer in cluster|request cluster ID mismatch|tocommit[(])'
}

# find_members DIRECTORY [MEMBERS-THAT-ETCD-REPORTS]: sets $members, and $membership to alone, several or unknown.
# shellcheck disable=SC2034 # read by the callers
find_members() {
  members=${2-} membership=unknown
  [ -n "$members" ] || stored_members "$1" || return 0
  case $members in
  *,*) membership=several ;;
  *) is_called_by_strangers || membership=alone ;;
  esac
}
