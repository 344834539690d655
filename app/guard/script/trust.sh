# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Checks which accounts can change the target of a path. Root may read, write and run only files that no unprivileged
# account can swap. Shared by the collection and fix scripts. Needs a POSIX shell, `ls` and `readlink`.
#
# gt_root, if set, is the directory used as `/`: it is trusted, and paths below it are checked. gt_daemons, if set, lets
# daemon accounts own files that are read: systemd-timesyncd has a directory in /run.
# gt_me, if set, is the output of `id -u`.

gt_nl='
'
gt_good=$gt_nl gt_open=$gt_nl gt_small=$gt_nl gt_large='' gt_own='' gt_me='' gt_root='' gt_daemons='' gt_system=''

# Accounts treated as root: root, the session user, and the owners Kubespray sets on Kubernetes directories.
# Write access to static pods or etcd data already equals root.
# https://github.com/kubernetes-sigs/kubespray/blob/master/roles/kubespray_defaults/defaults/main/main.yml (kube_owner)
gt_owners() {
    gt_own=" 0 ${gt_me:-$(id -u)} "
    while IFS=: read -r gt_a gt_b gt_c gt_b; do
        case $gt_a:$gt_c in kube:??? | etcd:??? | kube:?? | etcd:??) gt_own="$gt_own$gt_c " ;; esac
    done 2>/dev/null <"$gt_root/etc/passwd"
}

# Does the group $1 have a member that does not count as root? Debian's /usr/local is writable by "staff", which is
# empty. System accounts are accepted for reading (Ubuntu's /var/log belongs to "syslog"), and in root's group (RHEL's
# sync and operator).
gt_people() {
    [ "$1" -lt 1000 ] || return 0
    while IFS=: read -r gt_a gt_b gt_c gt_d gt_b; do
        [ "$gt_d" = "$1" ] || continue
        case $gt_own in *" $gt_c "*) continue ;; esac
        [ "${gt_c:-0}" -lt 1000 ] && { [ -n "$gt_daemons" ] || [ "$1" = 0 ]; } || return 0
    done 2>/dev/null <"$gt_root/etc/passwd"
    while IFS=: read -r gt_a gt_b gt_c gt_d; do
        [ "$gt_c" != "$1" ] || [ -z "$gt_d" ] || [ "$gt_d" = root ] || return 0
    done 2>/dev/null <"$gt_root/etc/group"
    return 1
}

# One line of `ls -ldn`: MODE LINKS OWNER GROUP ... Sets gt_sticky for a world-writable sticky directory.
gt_line() {
    [ -n "$gt_own" ] || gt_owners
    gt_sticky=
    case $gt_own in
    *" $3 "*) ;;
    *) [ -n "$gt_daemons" ] && [ "$3" -lt 1000 ] || return 1 ;;
    esac
    case $1 in
    l*) return 0 ;;
    d???????w[tT]*) gt_sticky=1 ;;
    ????????w* | ?????w????+*) return 1 ;;
    ?????w*) ! gt_people "$4" || return 1 ;;
    esac
}

# Checks the path itself, not its parents. A missing path can still be created in a world-writable directory.
gt_entry() {
    # Kernel files: pressure/cpu is world-writable for polling, but writes do not change its content.
    case $1 in
    /proc/[!0-9]*)
        gt_sticky=
        return 0
        ;;
    esac
    case $gt_good in
    *"$gt_nl$1$gt_nl"*)
        gt_sticky=
        return 0
        ;;
    esac
    case $gt_open in
    *"$gt_nl$1$gt_nl"*)
        gt_sticky=1
        return 0
        ;;
    esac
    gt_a=
    [ ! -e "$gt_root$1" ] && [ ! -h "$gt_root$1" ] || gt_a=$(
        PATH=$gt_system$PATH
        exec ls -ldn "$gt_root$1" 2>/dev/null
    )
    if [ -z "$gt_a" ]; then
        [ -z "$gt_sticky" ]
        return
    fi
    # shellcheck disable=SC2086 # the fields; a file's name may follow them, and no pattern in it is looked up
    {
        set -f
        set -- "$1" $gt_a
        set +f
    }
    gt_line "$2" "$3" "$4" "$5" || return 1
    [ -n "$gt_sticky" ] || gt_good=$gt_good$1$gt_nl
}

# Caches many paths, relative to /, with one call of `ls`, so that the walks below start no process. With -q, no file
# name or symlink target can forge a line.
# gt_small gets the small files with their sizes, gt_targets the targets of the symlinks.
gt_learn() {
    gt_all=$(
        PATH=$gt_system$PATH
        cd "$gt_root/" && exec ls -ldnq -- "$@" 2>/dev/null
    ) gt_targets=
    IFS=$gt_nl
    # shellcheck disable=SC2086 # one word a line
    {
        set -f
        set -- $gt_all
        set +f
    }
    unset IFS
    for gt_e; do
        # shellcheck disable=SC2086
        {
            set -f
            set -- $gt_e
            set +f
        }
        case $#$1$9${11-} in *[?]*) continue ;; 9[-d]* | 11l*) ;; *) continue ;; esac
        gt_line "$@" || continue
        gt_e=/$9
        case $1 in
        -*) if [ "$5" -gt 16384 ]; then gt_large="$gt_large $gt_e "; else gt_small="$gt_small$gt_e $5$gt_nl"; fi ;;
        l*)
            # Prepend: dash takes quadratic time to strip a long prefix.
            gt_good="$gt_nl>$gt_e ${11}$gt_good"
            case ${11} in /*) gt_targets="$gt_targets ${11}" ;; *) gt_targets="$gt_targets ${gt_e%/*}/${11}" ;; esac
            ;;
        esac
        if [ -n "$gt_sticky" ]; then gt_open=$gt_open$gt_e$gt_nl; else gt_good=$gt_good${gt_e%.}$gt_nl; fi
    done
}

# Caches every component of these absolute paths: one `ls` for each level of symlinks.
gt_prefetch() {
    gt_all=' '
    for gt_left; do
        # The directories above a pattern without matches are checked too.
        gt_left=${gt_left%/\*}
        case $gt_left in [!/]* | *..* | *. | *./* | *//* | *[!A-Za-z0-9._/+-]*) continue ;; esac
        while [ -n "${gt_left#/}" ]; do
            case $gt_all$gt_good$gt_open in *" ${gt_left#/} "* | *"$gt_nl$gt_left$gt_nl"*) break ;; esac
            gt_all="$gt_all${gt_left#/} " gt_left=${gt_left%/*}
        done
    done
    [ "$gt_all" != ' ' ] || return 0
    # shellcheck disable=SC2086 # one word a path
    {
        gt_learn . $gt_all
        gt_prefetch $gt_targets
    }
}

# gt_trusted PATH: true if no unprivileged account can change its target. Checks each component and symlink in turn.
# If false, gt_why is the unsafe path. gt_real is the resolved path: open that, not PATH.
gt_trusted() {
    gt_left=$1 gt_real= gt_why= gt_links=0 gt_sticky=
    gt_entry / || {
        gt_why=/
        return 1
    }
    while [ -n "$gt_left" ]; do
        gt_name=${gt_left%%/*}
        case $gt_left in */*) gt_left=${gt_left#*/} ;; *) gt_left= ;; esac
        case $gt_name in
        '' | .) continue ;;
        ..)
            gt_real=${gt_real%/*}
            continue
            ;;
        esac
        gt_why=$gt_real/$gt_name
        gt_entry "$gt_why" || return 1
        if [ -h "$gt_root$gt_why" ]; then
            gt_links=$((gt_links + 1))
            [ "$gt_links" -lt 40 ] || return 1
            case $gt_good in
            *"$gt_nl>$gt_why "*) gt_a=${gt_good#*"$gt_nl>$gt_why "} gt_a=${gt_a%%"$gt_nl"*} ;;
            *) gt_a=$(
                PATH=$gt_system$PATH
                exec readlink "$gt_root$gt_why"
            ) || return 1 ;;
            esac
            case $gt_a in /*) gt_real= ;; esac
            gt_left=$gt_a/$gt_left
        else
            gt_real=$gt_why
        fi
    done
    gt_why= gt_real=${gt_real:-/}
}
