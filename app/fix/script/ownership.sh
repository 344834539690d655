# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Root reads, runs and writes only paths that no unprivileged account can modify. Each agent.sh call rechecks every path
# component just before its change: if only root can create or rename entries, none can be swapped in between.

# Prints the path others can modify and its permissions.
gr_exposed() {
    gr_p=$1
    [ -e "$gr_p" ] || [ -h "$gr_p" ] || gr_p=${gr_p%/*}
    gr_p=${gr_p:-/}
    echo "$gr_p ($(stat -c '%A %u:%g %U' "$gr_p" 2>/dev/null))"
    return 122
}

# Is $1 under a directory only root can enter? If so, write permissions below it are irrelevant.
gr_closed() {
    case $1 in *"$gt_nl"*) return 1 ;; esac
    gr_p=${1%/*}
    set --
    while [ -n "$gr_p" ]; do
        set -- "$@" "$gr_p"
        gr_p=${gr_p%/*}
    done
    [ $# -gt 0 ] && [ -n "$(ls -ldn "$@" 2>/dev/null | while read -r gr_a gr_b gr_u gr_p; do
        case "$gr_a $gr_u" in drwx------*' 0') echo "$gr_a" ;; esac
    done)" ]
}

# Can only root modify the target of $1 and create entries next to it? Sets gr_real to its path. A daemon may own a file
# in a root-owned directory.
gr_may() {
    gt_prefetch "$1"
    if ! gt_trusted "$1"; then
        if [ -f "$gt_why" ] && [ ! -h "$gt_why" ]; then
            gt_daemons=1
            gt_entry "$gt_why" || {
                gr_exposed "$gt_why"
                return
            }
            gt_daemons='' gt_real=$gt_why
        elif [ ! -e "$gt_why" ] && [ ! -h "$gt_why" ] && gr_closed "$gt_why"; then
            gt_real=$gt_why${gt_left:+/$gt_left}
        else
            gr_exposed "$gt_why"
            return
        fi
    fi
    gr_real=${gt_real%/}
    gr_real=${gr_real:-/}
    gt_trusted "${gr_real%/*}/" && [ -z "$gt_sticky" ] || gr_closed "$gr_real" || gr_exposed "${gr_real%/*}"
}

# ... including directory contents?
gr_ours() {
    gr_may "$1" || return
    [ -d "$gr_real" ] || return 0
    gr_x=$(find "$gr_real" -exec ls -ldn {} + | while read -r gr_a gr_b gr_u gr_g gr_p; do
        # A name may contain a newline.
        case $gr_a in [a-z-][r-][w-][a-zA-Z-]*) ;; *) continue ;; esac
        case $gr_a in -*) gt_daemons=1 ;; *) gt_daemons='' ;; esac
        gt_line "$gr_a" "$gr_b" "$gr_u" "$gr_g" && [ -z "$gt_sticky" ] || {
            echo "/${gr_p#*/} ($gr_a $gr_u:$gr_g)"
            break
        }
    done)
    [ -z "$gr_x" ] || {
        echo "$gr_x"
        return 122
    }
}

# ... and is it still the planned path, not a symlink created since?
gr_here() {
    gr_ours "$1" || return
    [ "$gr_real" = "$1" ] || return 3
}

# May root run a command that needs the paths in $1 (fix/requiredpaths.h)?
gr_fit() {
    gr_x='' gr_d='' gr_p=''
    set -f
    for gr_w in $1; do
        case $gr_w in x*) gr_x="$gr_x ${gr_w#?}" ;; p*) gr_p="$gr_p ${gr_w#?}" ;; *) gr_d="$gr_d ${gr_w#?}" ;; esac
    done
    # shellcheck disable=SC2086 # one word each
    {
        set -- $1
        gt_prefetch $gr_d
        set +f
        gx_named $gr_p && gr_programs $gr_x
    } || {
        gr_exposed "$gt_why"
        return
    }
    for gr_w; do
        gr_d=${gr_w%%/*} gr_w=${gr_w#?}
        gr_f=${gr_w%%[*?[]*}
        case $gr_d in [px]*) continue ;; esac
        # Write access there controls how the wildcards expand.
        if [ "$gr_f" != "$gr_w" ]; then
            gr_readable "${gr_f%/*}/" || {
                gr_exposed "$gt_why"
                return
            }
            [ -z "$gt_sticky" ] || {
                gr_exposed "$gt_real"
                return
            }
        fi
        for gr_p in $gr_w; do
            gr_readable "$gr_p" || {
                gr_exposed "$gt_why"
                return
            }
            [ "$gr_d" = k ] && [ -f "$gr_p" ] && grep -qI 'contexts"* *:' "$gr_p" || continue
            gx_kubeconfig "$gr_p" || {
                echo "$gt_why"
                return 122
            }
        done
    done
}

# False if one of these words names a program that root may not run. `at` is also an English word.
gr_programs() {
    ! gx_check "$@" || return 0
    for gr_w; do
        gx_check "$gr_w" || gx_daemons "$gt_why" || return 1
    done
}

# System accounts may own input paths: systemd-resolved has a directory in /run.
gr_readable() {
    gt_trusted "$1" && return
    gt_daemons=1 gt_good=$gt_nl gt_open=$gt_nl
    gt_trusted "$1"
    gr_x=$?
    gt_daemons='' gt_good=$gt_nl gt_open=$gt_nl
    return "$gr_x"
}
