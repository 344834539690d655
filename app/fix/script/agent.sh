# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# The agent Gordian sends to a node to apply a fix: one function per allowed operation. Needs a POSIX shell and
# coreutils. Nothing runs on its own: the workstation calls one function at a time and reads its output.
#
# Defined above this script: gr_n (a nonce that marks replies), gr_top (backup and journal directory),
# and gr_common (guard/script/trust.sh and digests.sh); also guard/script/searchpath.sh,
# ownership.sh (path ownership) and contents.sh (file contents).
#
# The lock and the records of a fix are in gr_top, or in /run while that disk is full. Backups are always in gr_top.
#
# Exit codes: 3 path not in the expected state, 4 no space to write, 6 another fix is in progress, 7 not readable, 8 bad
# backup, 122 writable by an unprivileged account, 124 timed out, 125 interrupted.

set +e +u +x
unset ENV BASH_ENV CDPATH GREP_OPTIONS LANGUAGE IFS KUBECONFIG KUBERC TMPDIR GORDIAN_PATH
LC_ALL=C LANG=C SYSTEMD_COLORS=0 SYSTEMD_PAGER=
export LC_ALL LANG SYSTEMD_COLORS SYSTEMD_PAGER
umask 077
cd / 2>/dev/null
PATH=${PATH:-/usr/bin:/bin}:/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/opt/bin:/snap/bin
export PATH
gr_tab='	'
eval "$gr_common"

# A recording has its own binaries.
gt_me=$(
    [ -n "${GORDIAN_ROOT-}" ] || PATH=/usr/bin:/bin:$PATH
    id -u
) gr_unsafe=
if [ "$gt_me" = 0 ]; then
    # These are checked in advance, so that no call stops halfway.
    [ -n "${GORDIAN_ROOT-}" ] ||
        gx_init awk base64 cat cp cut date dd df du find head id ls mv pgrep readlink restorecon rm rmdir sed setsid \
            sh sha256sum sort stat sync systemctl tail timeout tr wc || gr_unsafe=$gt_why
    # sudo may keep the HOME of another user, and tools read settings there.
    HOME=/root
    export HOME
fi

gr_safe=
# One call, one reply. A call that makes changes records its process, since it may outlive the connection.
gr_do() {
    gr_i=$1 gr_c=
    shift
    echo "$gr_n A $gr_i"
    # Earlier checks may be stale, except for our directory, which only root can create or move.
    gt_good=$gt_nl gt_open=$gt_nl gx_safe=' '
    export GORDIAN_PROBE="$$.$gr_i"
    if [ -n "$gr_unsafe" ] && [ "$1" != gr_tools ]; then
        echo "$gr_unsafe"
        gr_e=122
    elif [ "$1" = gr_tools ] || [ -n "$gr_safe" ] || gr_may "$gr_top"; then
        [ "$1" = gr_tools ] || gr_safe=1
        gr_find_spare
        case $1 in
        gr_keep | gr_write | gr_aside | gr_restore | gr_service | gr_store | gr_note)
            gr_c=$(gr_place lock)/call
            gr_me $$ 2>/dev/null >"$gr_c"
            ;;
        esac
        ("$@") 2>&1 </dev/null
        gr_e=$?
        [ -z "$gr_c" ] || rm -f "$gr_top/lock/call" "$gr_spare/lock/call" 2>/dev/null
    else
        gr_e=122
    fi
    echo
    echo "$gr_n Z $gr_i $gr_e"
}

gr_tools() {
    for gr_t in awk base64 cp cut date find head ls mv readlink setsid sha256sum sort stat sync tail timeout wc; do
        command -v "$gr_t" >/dev/null 2>&1 || echo "$gr_t"
    done
    [ -n "$gr_unsafe" ] || [ "$(id -u)" = 0 ] || echo root
}

# The SELinux label, or "?" if none. For a directory, covers all its contents.
gr_label() {
    if [ -d "$1" ]; then
        (cd "$1" && find . -exec stat -c '%C %n' {} + | sort | sha256sum)
    else
        stat -c %C "$1" 2>/dev/null || echo '?'
    fi
}

# Prints digest, size and real path of $1. If patches follow, reports the state after applying them.
gr_look() {
    gr_ours "$1" || return
    shift
    gr_s=0
    [ ! -f "$gr_real" ] || gr_s=$(stat -c %s "$gr_real")
    gr_x=$(gr_digest "$gr_real")
    if [ $# -gt 0 ]; then
        gr_patched "$gr_real" "$@" >/dev/null || return 7
        gr_x=$(gr_patched "$gr_real" "$@" | gr_hash):${gr_x#*:}
    fi
    echo "$gr_x$gr_tab$gr_s$gr_tab$gr_real"
}

# Prints file $1 redacted. @FORBIDDEN@ is filled from guard/secretpaths.cpp: keys and tokens are never sent.
gr_read() {
    gr_ours "$1" || return
    for gr_p in "$1" "$gr_real"; do
        case $gr_p in
        @FORBIDDEN@) return 7 ;;
        esac
    done
    [ -f "$gr_real" ] && [ "$(stat -c %s "$gr_real")" -le 1048576 ] || return 7
    gr_clean "$1" <"$gr_real" | base64
}

# Syncs only the given paths: a full sync would take minutes on a node with disk problems.
gr_sync() {
    sync "$@" 2>/dev/null || sync
}

# Sets gr_spare to the counterpart of gr_top in /run. Unless only root can change that, nothing can exist below it.
gr_find_spare() {
    gr_spare=${gr_top%/var/*}/run/gordian/fixes
    [ -d "$gr_spare" ] && gr_may "$gr_spare" >/dev/null || gr_spare=/dev/null/gordian/fixes
}

# The directory with the records of fix $1, or with "lock", the lock.
gr_place() {
    if [ -d "$gr_spare/$1" ]; then echo "$gr_spare/$1"; else echo "$gr_top/$1"; fi
}

# The nearest directory that exists, from $1 up.
gr_existing() {
    while [ -n "$1" ] && [ ! -d "$1" ]; do set -- "${1%/*}"; done
    echo "${1:-/}"
}

# Does the disk of gr_top have $1 KiB and some inodes free? A file system without an inode limit reports none at all.
gr_room() {
    gr_p=$(gr_existing "$gr_top")
    df -Pk "$gr_p" | awk -v need="$1" 'END { exit $4 < need }' &&
        df -Pi "$gr_p" | awk 'END { exit $2 > 0 && $4 < 32 }'
}

gr_owner() {
    gr_first "$gr_top/lock/owner" || gr_first "$gr_spare/lock/owner"
}

# Takes the lock in directory $1 for fix $2. The lock, with its owner file, is renamed onto an empty or missing
# directory, so a crash leaves no ownerless lock.
gr_lock() {
    [ "$(gr_first "$1/lock/owner")" != "$2" ] || return 0
    rm -rf "$1/lock.$2"
    mkdir -p "$1/lock.$2" && echo "$2" >"$1/lock.$2/owner" && mv -T "$1/lock.$2" "$1/lock" 2>/dev/null && return
    rm -rf "$1/lock.$2"
    [ -d "$1/lock" ] || return 4
    gr_first "$1/lock/owner"
    return 6
}

# One fix at a time per node. Each looks at both places after it has locked one, so two never both go on.
gr_claim() {
    [ "$(gr_first "$1/lock/owner")" != "$2" ] || return 0
    gr_lock "$1" "$2" || return
    gr_find_spare
    for gr_l in "$gr_top" "$gr_spare"; do
        gr_o=$(gr_first "$gr_l/lock/owner") && [ "$gr_o" != "$2" ] || continue
        rm -rf "$1/lock"
        echo "$gr_o"
        return 6
    done
}

# Copies the records of a fix from directory $1 to $2. The plan goes last: it vouches for the others.
gr_copy_records() {
    mkdir -p "$2" || return
    for gr_f in "$1/journal" "$1/superseded" "$1"/run.* "$1/plan.json"; do
        [ -e "$gr_f" ] || continue
        gr_g=$2/${gr_f##*/}
        rm -rf "$2/copy"
        cp -aT "$gr_f" "$2/copy" && gr_sync "$2/copy" && mv -fT "$2/copy" "$gr_g" || return
    done
    # A command that was reset for a retry.
    for gr_f in "$2"/run.*; do
        [ -e "$1/${gr_f##*/}" ] || rm -rf "$gr_f"
    done
    gr_sync "$2"
}

# Is a detached command of the fix with the records in $1 running? It writes there until it exits.
gr_is_running() {
    for gr_f in "$1"/run.*.pid; do
        [ -e "${gr_f%.pid}.exit" ] || ! gr_lives "$gr_f" || return 0
    done
    return 1
}

# Locks the node for fix $1 in /run, and keeps its records there.
gr_open_spare() {
    gr_p=${gr_top%/var/*}/run/gordian
    mkdir -p "$gr_p" && gr_may "$gr_p/fixes" >/dev/null && mkdir -p "$gr_p/fixes" || return 4
    gr_find_spare
    gr_claim "$gr_spare" "$1" || return
    [ ! -d "$gr_spare/$1" ] || return 0
    gr_wait && ! gr_is_running "$gr_top/$1" && gr_copy_records "$gr_top/$1" "$gr_spare/.$1" &&
        mv -T "$gr_spare/.$1" "$gr_spare/$1" && return
    rm -rf "$gr_spare/.$1" "$gr_spare/lock"
    return 4
}

# Moves the lock and the records of fix $1 from /run to the disk. False if they have to stay there for now.
gr_settle() {
    [ -d "$gr_spare/$1" ] || return 0
    gr_room 1024 && ! gr_is_running "$gr_spare/$1" && mkdir -p "$gr_top/$1/backup" && gr_lock "$gr_top" "$1" &&
        gr_copy_records "$gr_spare/$1" "$gr_top/$1" && gr_sync "$gr_top" || return 4
    [ ! -e "$gr_spare/lock/call" ] || cp "$gr_spare/lock/call" "$gr_top/lock/call"
    mv -T "$gr_spare/$1" "$gr_spare/.$1"
    rm -rf "$gr_spare/.$1" "$gr_spare/lock"
    gr_prune "$gr_spare"
} >/dev/null 2>&1

gr_prune() {
    rmdir "$1" 2>/dev/null && rmdir "${1%/*}" 2>/dev/null
    return 0
}

# Locks the node for fix $1. $2 lists abandoned runs, whose lock is released once their commands have exited. With $3,
# the fix may start on a full disk. The margin is wide, because what fills the disk may still be writing.
gr_open() {
    ! gr_first "$(gr_place "$1")/superseded" || return 6
    for gr_o in ${2-}; do
        gr_d=$(gr_place "$gr_o")
        for gr_f in "$gr_d"/run.*.pid; do
            ! gr_lives "$gr_f" || {
                echo "$gr_o"
                return 6
            }
        done
        [ ! -d "$gr_d" ] || echo "$1" >"$gr_d/superseded"
        gr_close "$gr_o"
    done
    gr_e=4
    if [ -d "$gr_spare/$1" ] || { [ -n "${3-}" ] && ! gr_room 65536; }; then
        gr_open_spare "$1" 2>/dev/null
        gr_e=$?
    fi
    if [ "$gr_e" = 4 ]; then
        gr_claim "$gr_top" "$1" && { mkdir -p "$gr_top/$1/backup" || (exit 4); }
        gr_e=$?
    fi
    # An earlier attempt may have left backups.
    [ "$gr_e" != 4 ] || [ -e "$(gr_place "$1")/plan.json" ] || [ -d "$gr_top/$1/backup" ] || gr_forget "$1"
    [ "$gr_e" = 0 ] || return "$gr_e"
    gr_wait || {
        gr_owner
        return 6
    }
}

# A call may still be running after its connection dropped. Never run two at once.
gr_wait() {
    gr_k=0
    while gr_lives "$gr_spare/lock/call" || gr_lives "$gr_top/lock/call"; do
        [ "$gr_k" -lt 250 ] || return 6
        gr_k=$((gr_k + 1))
        sleep 0.1 2>/dev/null || sleep 1
    done
}

gr_close() {
    rm -f "$gr_top/$1/backup/secret" "$gr_top/$1/backup/secret.new" "$gr_top/$1/backup/upload.part" \
        "$gr_top/$1/backup/upload"
    [ "$(gr_owner)" = "$1" ] || return 0
    gr_settle "$1"
    for gr_l in "$gr_top" "$gr_spare"; do
        [ "$(gr_first "$gr_l/lock/owner")" != "$1" ] || rm -rf "$gr_l/lock"
    done
    [ ! -d "$gr_top" ] || gr_sync "$gr_top"
}

# Removes all traces after a full rollback.
gr_forget() {
    gr_close "$1"
    for gr_l in "$gr_top" "$gr_spare"; do
        rm -rf "${gr_l:?}/$1" "${gr_l:?}/lock.$1" 2>/dev/null
        gr_prune "$gr_l"
    done
}

gr_store() {
    case $2 in backup/*) gr_f=$gr_top/$1/$2 ;; *) gr_f=$(gr_place "$1")/$2 ;; esac
    printf %s "$3" | base64 -d >"$gr_f.new" && gr_sync "$gr_f.new" && mv -f "$gr_f.new" "$gr_f" || return 4
}

# What a step of recovery $1 has prepared for other nodes.
gr_outbox() {
    base64 "$gr_top/$1/backup/outbox"
}

# MiB number $2 of the file that the user asked to download. Without $2, its size, hash and modification time.
gr_download() {
    gr_f=$gr_top/$1/backup/download
    if [ $# = 1 ]; then
        stat -Lc %s "$gr_f" && gr_hash <"$gr_f" && stat -Lc %Y "$gr_f"
    else
        dd if="$gr_f" bs=1048576 skip="$2" count=1 2>/dev/null | base64
    fi
}

# Starts an upload of $2 KiB. etcd may share the disk, so 400 MB must stay free.
gr_upload_begin() {
    gr_f=$gr_top/$1/backup/upload.part
    : >"$gr_f" || return 4
    df -Pk "$gr_f" | awk -v size="$2" 'END { exit $4 < size + 400000 }' || {
        echo "not enough free space in $gr_top"
        return 4
    }
}

gr_upload() {
    gr_f=$gr_top/$1/backup/upload.part
    printf %s "$2" | base64 -d >>"$gr_f" || {
        rm -f "$gr_f"
        return 4
    }
}

# $2: its hash. $3: its modification time, which says how old a backup is.
gr_upload_end() {
    gr_f=$gr_top/$1/backup/upload
    [ "$(gr_hash <"$gr_f.part")" = "$2" ] || {
        echo 'SHA-256 mismatch'
        return 8
    }
    touch -d "@$3" "$gr_f.part" && gr_sync "$gr_f.part" && mv -f "$gr_f.part" "$gr_f" || return 4
}

# A finished step may have freed the disk.
gr_note() {
    [ "$2" != "done" ] || gr_settle "$1"
    gr_t=$(gr_place "$1")/journal
    shift
    echo "$(date -u +%Y-%m-%dT%H:%M:%SZ) $*" >>"$gr_t" && gr_sync "$gr_t" || return 4
}

# Prints the journal of fix $1. In case that is damaged, adds the steps that have left a backup or a command.
gr_notes() {
    gr_d=$(gr_place "$1")
    [ ! -e "$gr_d/journal" ] || cat "$gr_d/journal"
    echo
    for gr_f in "$gr_top/$1"/backup/[0-9]*.kept "$gr_d"/run.a*.begun; do
        [ -e "$gr_f" ] || continue
        gr_f=${gr_f##*/}
        gr_f=${gr_f#run.a}
        echo "- begin ${gr_f%%.*}"
    done
}

gr_has_begun() {
    gr_notes "$1" | grep -aq ' begin '
}

# Prints the fixes recorded here for a workstation that lacks them, one line each: plan, journal and the plan's path.
# Releases the lock of a fix that never started or has finished, unless a call is running.
gr_hand_over() {
    gr_o=$(gr_owner)
    if [ -n "$gr_o" ] && gr_wait; then
        gr_d=$(gr_place "$gr_o")
        if [ ! -e "$gr_d/plan.json" ] && ! gr_has_begun "$gr_o"; then
            gr_forget "$gr_o"
        elif tail -n 1 "$gr_d/journal" 2>/dev/null | grep -q ' applied$'; then
            gr_close "$gr_o"
        fi
    fi
    for gr_l in "$gr_top"/* "$gr_spare"/*; do
        gr_o=${gr_l##*/}
        [ "$gr_l" = "$(gr_place "$gr_o")" ] || continue
        gr_g=$(gr_notes "$gr_o" | base64 | tr -d '\n')
        [ ! -e "$gr_l/plan.json" ] && ! gr_has_begun "$gr_o" ||
            echo "$(base64 "$gr_l/plan.json" 2>/dev/null | tr -d '\n') $gr_g $gr_l/plan.json"
    done
}

# Does backup $1 exist and match $2?
gr_sound() {
    [ "$(cat "$1.kept" 2>/dev/null)" = "$2" ] && { [ "$2" = absent ] || [ "$(gr_digest "$1")" = "$2" ]; }
}

# Backs up $3, which must match digest $4, as $2 and verifies the hash. An existing backup is not overwritten.
gr_keep() {
    gr_settle "$1" || return
    gr_b=$gr_top/$1/backup/$2
    if [ -e "$gr_b.kept" ]; then
        gr_sound "$gr_b" "$4" || return 8
        echo "$4"
        return 0
    fi
    gr_here "$3" || return
    gr_d=$(gr_digest "$3")
    [ "$gr_d" = "$4" ] || return 3
    if [ "$gr_d" != absent ]; then
        gr_need=$(($(du -sk "$3" | cut -f 1) + 1024))
        gr_free=$(df -Pk "$gr_top" | {
            read -r gr_x
            read -r gr_x gr_x gr_x gr_x gr_y
            echo "$gr_x"
        })
        [ "$gr_free" -gt "$gr_need" ] || return 4
        rm -rf "$gr_b"
        # shellcheck disable=SC2046 # names of Kubernetes' own files; with blanks in them all is synchronized
        cp -aT "$3" "$gr_b" && gr_sync $(find "$gr_b" -type f) || return 4
        [ "$(gr_digest "$gr_b")" = "$gr_d" ] && [ "$(gr_label "$gr_b")" = "$(gr_label "$3")" ] || return 8
    fi
    echo "$gr_d" >"$gr_b.new" && mv -f "$gr_b.new" "$gr_b.kept" && gr_sync "$gr_b.kept" "$gr_top/$1/backup" || return 4
    echo "$gr_d"
}

# If $1 still matches $2, replaces it with $3 (base64, with hash $4); with $7, applies $3 as a patch instead.
# Uses a hidden temp file next to it: the kubelet ignores dotfiles.
# https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/config/file_linux.go
gr_write() {
    gr_here "$1" || return
    [ "$(gr_digest "$1")" = "$2" ] || return 3
    gr_f=${1%/*}/.gordian-new
    rm -rf "$gr_f"
    if [ "$2" = absent ]; then
        gr_directory "${1%/*}" "$gr_top/$6/made" && : >"$gr_f" && chmod "$5" "$gr_f" || return 4
    else
        cp -aT "$1" "$gr_f" || return 4
    fi
    if [ -n "${7-}" ]; then gr_once "$3" <"$1"; else printf %s "$3" | base64 -d; fi >"$gr_f"
    if [ "$(gr_hash <"$gr_f")" != "$4" ]; then
        rm -f "$gr_f"
        return 4
    fi
    if [ "$2" != absent ] && [ "$(gr_label "$gr_f")" != "$(gr_label "$1")" ]; then
        rm -f "$gr_f"
        return 8
    fi
    gr_sync "$gr_f"
    mv -fT "$gr_f" "$1" || return 4
    [ "$2" != absent ] || restorecon "$1" 2>/dev/null
    gr_sync "${1%/*}/"
    gr_digest "$1"
}

# Creates directory $1 and missing parents, and lists the new ones in $2 for later removal.
gr_directory() {
    gr_p=$1
    while [ ! -d "$gr_p/" ]; do
        echo "$gr_p" >>"$2" || return 4
        gr_p=${gr_p%/*}
    done
    (
        umask 022
        mkdir -p "$1"
    )
}

gr_aside() {
    gr_here "$1" || return
    [ "$(gr_digest "$1")" = "$2" ] || return 3
    rm -f "$1" && gr_sync "${1%/*}/" || return 4
}

# Restores $3 from backup $2 (digest $5) unless it changed after the fix: it must match $4, or its state when the
# command exited.
# If neither is known, the command was interrupted and the current state counts as ours. A path with no backup was never
# changed, unless $6 says it had one.
gr_restore() {
    gr_here "$3" || return
    gr_b=$gr_top/$1/backup/$2
    rm -rf "${3%/*}/.gordian-new"
    gr_now=$(gr_digest "$3")
    [ "$gr_now" != "$5" ] || return 0
    [ -e "$gr_b.kept" ] || [ "$6" = kept ] || return 0
    gr_ours=${4:-$(cat "$gr_b.after" 2>/dev/null)}
    [ "$gr_now" = "${gr_ours:-$gr_now}" ] || return 3
    gr_sound "$gr_b" "$5" || return 8
    case $5 in
    absent)
        rm -rf "$3"
        while read -r gr_p; do
            rmdir "$gr_p"
        done 2>/dev/null <"$gr_top/$1/made"
        ;;
    folder:*) gr_refill "$gr_b" "$3" ;;
    *)
        gr_f=${3%/*}/.gordian-new
        cp -aT "$gr_b" "$gr_f" && gr_sync "$gr_f" && mv -fT "$gr_f" "$3"
        ;;
    esac
    gr_sync "${3%/*}/"
    [ "$(gr_digest "$3")" = "$5" ] && return 0
    rm -rf "${3%/*}/.gordian-new"
    return 4
}

# In place: containers hold the directory.
gr_refill() {
    (
        # shellcheck disable=SC2016 # the inner shell's: names may have line ends in them
        cd "$2" && find . -mindepth 1 -depth \
            -exec sh -c 'for p; do [ -e "$0/$p" ] || [ -h "$0/$p" ] || rm -rf "$p"; done' "$1" {} +
    )
    cp -a "$1/." "$2/"
}

# Runs a command that survives a disconnect. Saves its output, exit code and the final state of the paths after argument
# 6 ($7 backup, $8 path, ...). At the start they must match their backups, and paths in $6 must be root-only.
# A repeat call resumes reading.
gr_run() {
    gr_r=$(gr_place "$1")/run.$2
    KEEP=$gr_top/$1/backup WAS=$5
    export KEEP WAS
    if [ ! -d "$gr_r.begun" ]; then
        gr_fit "$6" || return
        gr_same "$@" || return
    fi
    if mkdir "$gr_r.begun" 2>/dev/null; then
        : >"$gr_r.out" || {
            rmdir "$gr_r.begun"
            return 4
        }
        gr_t=$3 gr_x=$gr_common$gt_nl$4
        shift 6
        # Preallocate the exit code file: the command may fill the disk.
        setsid sh -c "$gr_common"'
            r=$1 t=$2 x=$3
            shift 3
            echo 125 >"$r.new" && gr_me $$ >"$r.pid" || exit
            timeout -k 5 "$t" sh -c "$x" </dev/null >>"$r.out" 2>&1
            e=$?
            rm -f "$KEEP/secret"
            ! gx_denied "$GORDIAN_PROBE" || { printf "\n%s\n" "$gt_why" >>"$r.out"; e=122; }
            while [ $# -gt 1 ]; do
                gr_digest "$2" >"$KEEP/$1.after"
                shift 2
            done
            echo "$e" 1<>"$r.new"
            mv "$r.new" "$r.exit"' sh "$gr_r" "$gr_t" "$gr_x" "$@" >/dev/null 2>&1 </dev/null &
    fi
    gr_follow "$gr_r"
}

# Runs the undo $4 of command $2 unless gr_disarm is called within $3 seconds: the command may cut off the workstation.
# The command then counts as interrupted. The other arguments are those of gr_run.
gr_arm() {
    gr_settle "$1" || return
    gr_r=$gr_top/$1/run.$2
    gr_fit "$6" || return
    : >"$gr_r.armed" || return 4
    # shellcheck disable=SC2016 # the inner shell's
    KEEP=$gr_top/$1/backup WAS=$5 setsid sh -c '
        left=$2
        while [ -e "$1.armed" ] && [ "$left" -gt 0 ]; do
            sleep 1
            left=$((left - 1))
        done
        rm "$1.armed" && [ -d "$1.begun" ] || exit
        echo 125 >"$1.exit"
        timeout -k 5 "$2" sh -c "$3" >>"$1.out" 2>&1' sh "$gr_r" "$3" "$gr_common$gt_nl$4" >/dev/null 2>&1 </dev/null &
}

gr_disarm() {
    rm "$gr_top/$1/run.$2.armed" 2>/dev/null || return 125
}

gr_same() {
    shift 6
    while [ $# -gt 1 ]; do
        gr_here "$2" || return
        [ "$(gr_digest "$2")" = "$(cat "$KEEP/$1.kept")" ] || return 3
        shift 2
    done
}

# Tails the command until it exits.
gr_follow() {
    gr_r=$1
    gr_s=0
    gr_k=0
    gr_z=-1 gr_q=
    while [ ! -e "$gr_r.exit" ]; do
        gr_shown
        # The PID file may not be written yet.
        [ -s "$gr_r.pid" ] || gr_k=$((gr_k + 1))
        if { [ -s "$gr_r.pid" ] || [ "$gr_k" -gt 200 ]; } && ! gr_lives "$gr_r.pid" && [ ! -e "$gr_r.exit" ]; then
            gr_rest
            return 125
        fi
        sleep 0.05 2>/dev/null || sleep 1
    done
    gr_rest
    read -r gr_x <"$gr_r.exit"
    return "${gr_x:-125}"
}

# Prints new output once it pauses: a partial secret would not be recognized.
gr_shown() {
    gr_x=$(stat -c %s "$gr_r.out")
    if [ "$gr_x" != "$gr_z" ]; then
        gr_z=$gr_x gr_q=
    elif [ -z "$gr_q" ]; then
        gr_q=1
        gr_rest
    fi
}

# Output after the $gr_s bytes already sent.
gr_rest() {
    gr_x=$(gr_clean <"$gr_r.out" | wc -c)
    [ "$gr_x" -le "$gr_s" ] || gr_clean <"$gr_r.out" | tail -c "+$((gr_s + 1))" | head -c "$((gr_x - gr_s))"
    gr_s=$gr_x
}

# Final state of the path backed up as $2.
gr_after() {
    cat "$gr_top/$1/backup/$2.after"
}

# Did command $2 of fix $1 start? If so, waits for it: never roll back while it is running.
gr_ran() {
    gr_d=$(gr_place "$1")
    [ -e "$gr_d/plan.json" ] || return 8
    [ -d "$gr_d/run.$2.begun" ] || return 1
    gr_follow "$gr_d/run.$2" >/dev/null
    return 0
}

# A rollback command, or a step of a recovery, can be retried until it succeeds.
gr_again() {
    gr_r=$(gr_place "$1")/run.$2
    [ -d "$gr_r.begun" ] || return 0
    gr_follow "$gr_r" >/dev/null || rm -rf "$gr_r".*
}

# Runs read-only command $2, which needs the paths in $3.
# $KEEP is the backup directory of fix $4, or before it has one, the nearest existing parent.
gr_ask() {
    gr_fit "${3-}" || return
    KEEP=$(gr_existing "$gr_top${4:+/$4/backup}")
    export KEEP
    gr_said timeout -k 2 "$1" sh -c "$gr_common$gt_nl$2"
}

# The processes of static pod $1; any user can spoof the name. The kubelet derives the pod UID from the manifest (32
# digits, no dashes), and the cgroup is named after it.
# https://github.com/kubernetes/kubernetes/blob/master/pkg/kubelet/config/common.go (applyDefaults)
gr_pod() {
    for gr_p in $(pgrep -f "^$1 "); do
        ! grep -q 'pod[0-9a-f]\{32\}' "/proc/$gr_p/cgroup" 2>/dev/null || echo "$gr_p"
    done
}

# Stops only the container; the kubelet starts a new one. After repeated exits the kubelet backs off for up to five
# minutes; restarting the kubelet resets the backoff.
gr_static_pod() {
    gr_old=$(gr_pod "$1")
    gr_s=0
    gr_w=0
    # shellcheck disable=SC2086 # one word a process
    [ -z "$gr_old" ] || kill -TERM $gr_old
    while [ -n "$gr_old" ] && [ "$gr_w" -lt 12 ] && [ "$gr_s" -lt 80 ]; do
        gr_now=$(gr_pod "$1")
        if [ -z "$gr_now" ]; then
            gr_w=$((gr_w + 1))
        elif [ "$gr_now" != "$gr_old" ]; then
            return 0
        fi
        gr_s=$((gr_s + 1))
        sleep 1
    done
    gr_said timeout 30 systemctl restart kubelet
}

gr_service() {
    case $2 in
    static-pod:*)
        gr_static_pod "${2#static-pod:}"
        ;;
    *)
        systemctl daemon-reload
        # Reset the restart counter and the start rate limit, which could block the start.
        case $1 in start | restart) systemctl reset-failed "$2" 2>/dev/null ;; esac
        gr_said timeout 110 systemctl "$1" "$2"
        ;;
    esac
}

# "active enabled", "inactive disabled", "failed masked", ...
gr_unit() {
    case $1 in
    static-pod:*)
        echo 'active static'
        return
        ;;
    esac
    echo "$(systemctl is-active "$1" 2>/dev/null) $(systemctl is-enabled "$1" 2>/dev/null)"
}
