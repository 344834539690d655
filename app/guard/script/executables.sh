# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Root executes nothing that another account can change. This file checks single programs; searchpath.sh applies the
# check to all of PATH. Needs trust.sh, with gt_daemons unset.
# The check itself relies on /bin/sh and on id, ls and readlink in /usr/bin or /bin.
#
# GORDIAN_PATH is the node's own PATH, including untrusted directories. It is set only for root on a live node.

gx_bundled='' gx_replaced='' gx_doubts='' gx_safe=' ' gx_box=/proc/self/fd/6
# Administrators replace these with wrappers even in /usr/bin.
# Other scripts there are read only if they are in gx_doubts.
gx_wrapped=' conmon containerd crictl crio crun ctr docker etcd etcdctl etcdutl k0s k3s kubeadm kubectl kubelet rke2 runc systemctl '

# requires PATH|NAME...: ends the script with status 122 unless root may execute all of these. Call it, outside of any
# subshell, before running a path that is computed on the node.
requires() {
    [ -n "${GORDIAN_PATH-}" ] || return 0
    (
        set +e
        gt_daemons='' gt_good=$gt_nl gt_open=$gt_nl gx_safe=' ' gt_system=/usr/bin:/bin:
        gx_check "$@" || {
            printf '\n%s\n' "${gt_why%%"$gt_nl"*}" >&2
            exit 1
        }
    ) || exit 122
}

# unprivileged COMMAND...: runs it as user nobody, for programs whose configuration can load code.
# Fails without util-linux's setpriv.
unprivileged() {
    # Only root can record the call of a withheld program.
    [ ! -e "$gx_box/withheld/$1" ] || {
        "$1"
        return
    }
    setpriv --reuid 65534 --regid 65534 --clear-groups --no-new-privs "$@" </dev/null
}

# gx_denied KEY: true, once, if a process with GORDIAN_PROBE=KEY has called a withheld program.
# gt_why is then the path at fault.
gx_denied() {
    [ -s "$gx_box/denied.$1" ] && read -r gt_why <"$gx_box/denied.$1" && : >"$gx_box/denied.$1"
}

# gx_named PATH...: checks the programs among the paths that a script names.
# It may only read the others, as it does /etc/rc.local.
gx_named() {
    for gx_name; do
        shift
        gt_why=
        case $gx_name in
        /etc/*) ;;
        */bin/?* | */sbin/?* | */libexec/?*) set -- "$@" "$gx_name" ;;
        *)
            # A careless chmod makes configuration files executable too.
            [ -f "$gx_name" ] && [ -x "$gx_name" ] && gt_trusted "$gx_name" && read -r gx_line <"$gx_name" || gx_line=
            case $gx_line in \#!* | ?ELF*) set -- "$@" "$gx_name" ;; *) [ -z "$gt_why" ] || return 1 ;; esac
            ;;
        esac
    done
    gx_check "$@"
}

# gx_find NAME|PATH...: sets gx_files to every file that the shell could pick. The owner of a dangling symlink's target,
# or of a file without the execute bit, can make it executable at any time.
# k3s runs its copy in gx_bundled, whichever one is started.
gx_find() {
    gx_files=
    for gx_name; do
        case $gx_name in
        /*)
            gx_files=$gx_files:$gx_name
            continue
            ;;
        esac
        [ ! -f "$gx_bundled/$gx_name" ] || gx_files=$gx_files:$gx_bundled/$gx_name
        gx_path=${GORDIAN_PATH:-$PATH}:
        case $gx_replaced in *" $gx_name "*) gx_path=$gt_system$gx_path ;; esac
        while [ -n "$gx_path" ]; do
            gx_dir=${gx_path%%:*}/$gx_name gx_path=${gx_path#*:}
            [ -f "$gx_dir" ] || [ -h "$gx_dir" ] || continue
            gx_files=$gx_files:$gx_dir
            [ ! -f "$gx_dir" ] || [ ! -x "$gx_dir" ] || break
        done
    done
}

# gx_check NAME|PATH...: may root execute all of these? If not, gt_why is the path that another account can change.
gx_check() {
    gx_seen=$gx_safe gx_next= gx_sources=
    for gx_name; do gx_queue "$gx_name"; done
    while [ -n "$gx_next" ]; do
        set -f
        IFS=:
        # shellcheck disable=SC2086 # one word a name
        {
            gx_find ${gx_next#:}
            set -- ${gx_files#:}
        }
        unset IFS
        set +f
        # A sourced file needs no execute bit.
        gx_next= gx_sourced=$gx_sources
        gt_prefetch "$@"
        for gx_file; do
            gt_trusted "$gx_file" || return 1
            gx_loads
            ! gx_packaged || continue
            [ -x "$gx_file" ] || [ -n "$gx_sourced" ] || continue
            [ ! -f "$gx_file" ] || gx_script <"$gx_file" || return 1
        done
    done
    gx_safe=$gx_seen
}

# Is gx_file, which resolves to gt_real, a program of the operating system or of the Kubernetes distribution?
gx_packaged() {
    case ${gx_file#/usr} in /bin/* | /sbin/* | /snap/* | "${gx_bundled:-/bin}"/*) ;; *) return 1 ;; esac
    case $gt_real in
    /usr/local/*) return 1 ;;
    /usr/* | /bin/* | /sbin/* | /lib/* | /snap/* | "${gx_bundled:-/bin}"/*) ;;
    *) return 1 ;;
    esac
    case $gx_doubts in *" $gx_file "*) return 1 ;; esac
    # A shell reads byte by byte, and a large file is not a wrapper.
    case $gx_wrapped in *" ${gx_file##*/} "*) case $gt_large in *" $gt_real "*) ;; *) return 1 ;; esac ;; esac
}

# Queues the code that gx_file loads just to print its configuration: Go plugins before containerd 2.1, and the
# runtimes of CRI-O.
gx_loads() {
    case ${gx_file##*/} in
    containerd) set -- /etc/containerd/config.toml /etc/containerd/conf.d/*.toml ;;
    crio) set -- /etc/crio/crio.conf /etc/crio/crio.conf.d/* ;;
    *) return ;;
    esac
    for gx_config; do
        [ -f "$gx_config" ] || continue
        gx_table=
        while IFS=" 	=\"'" read -r gx_key gx_line || [ -n "$gx_key" ]; do
            gx_line=/${gx_line#*/} gx_line=${gx_line%%[\"\']*}
            case $gx_table$gx_key in
            root) set -- "$gx_line"/plugins/* ;;
            plugin_dir) set -- "$gx_line"/* ;;
            .runtime_path | .monitor_path | .conmon) set -- "$gx_line" ;;
            \[*)
                gx_table=.
                continue
                ;;
            *) continue ;;
            esac
            case $1 in / | //*) continue ;; esac
            for gx_name; do gx_queue "$gx_name"; done
        done <"$gx_config"
    done
}

# Is $1 a daemon's set-user-ID program, such as Debian's `at`? It is withheld like any other, but nothing that Gordian
# runs needs it.
gx_daemons() {
    [ -u "$1" ] && (
        gt_daemons=1
        gt_trusted "$1"
    )
}

gx_queue() {
    case $gx_seen in *" $1 "*) ;; *) gx_seen="$gx_seen$1 " gx_next=$gx_next:$1 ;; esac
}

# A script is only as safe as its interpreter and what it starts by path, or by name once it has changed PATH or its
# directory. Other names resolve through the checked PATH; the first gx_names lines are searched for them, to refuse a
# fix in advance.
# False if it cannot be checked.
gx_script() {
    read -r gx_line
    case $gx_line in ?ELF*) return 0 ;; esac
    gx_line=${gx_line#\#!} gx_count=0 gx_split= gx_path="/root ${gx_file%/*} ${gt_real%/*}" gx_names=10 gx_last=
    # A shell reads byte by byte, so of a program in PATH with 4,000 bytes or more it checks only the interpreter.
    case $gx_wrapped in
    *" ${gx_file##*/} "*) gx_names=1000 ;;
    *) case :${GORDIAN_PATH-}: in *":${gx_file%/*}:"*) ! gx_long || gx_last=1 ;; esac ;;
    esac
    set -f
    IFS=" 	\"'\`;:|&()=<>"
    while [ $((gx_count += 1)) -le 1000 ]; do
        case $gx_line in
        \#*) gx_line= ;;
        *PATH=* | *cd\ *) gx_names=1000 ;;
        */* | *\$0* | *\$?0*) ;;
        *) [ "$gx_count" -le "$gx_names" ] || gx_line= ;;
        esac
        for gx_name in $gx_line; do gx_word; done
        [ -z "$gx_last" ] && { read -r gx_line || [ -n "$gx_line" ]; } || break
    done
    unset IFS
    set +f
    [ -z "$gx_split" ] || {
        gt_why="$gx_split (ambiguous name)"
        return 1
    }
    [ "$gx_count" -le 1000 ] || {
        gt_why="$gx_file (> 1000 lines)"
        return 1
    }
}

gx_long() {
    case $gt_large in *" $gt_real "*) return 0 ;; esac
    case $gt_small in
    *"$gt_real "[4-9][0-9][0-9][0-9]"$gt_nl"* | *"$gt_real "1[0-9][0-9][0-9][0-9]"$gt_nl"*) ;;
    *) return 1 ;;
    esac
}

# Queues whatever the word gx_name of a script may refer to.
gx_word() {
    case $gx_name in
    '' | /dev/* | /proc/*) return ;;
    . | source) gx_sources=1 ;;
    \$0?* | \$?0\}?*) gx_name=${gx_name#*0} gx_name=$gx_file${gx_name#\}} ;;
    esac
    # The script may compute a path or extend PATH, so try its own directory and each one that it has named.
    for gx_dir in $gx_path; do
        gx_dir=$gx_dir/${gx_name#*/}
        [ ! -e "$gx_dir" ] || gx_queue "$gx_dir"
    done
    case $gx_name in */?*) gx_name=${gx_name#-} gx_name=${gx_name%\}} ;; esac
    case $gx_name in
    /[!*?[\$]*[*?[\$]*)
        # A pattern or a variable can stand for any file in that directory.
        gx_name=${gx_name%%[*?[\$]*}
        gx_queue "${gx_name%/*}/"
        set +f
        for gx_dir in "$gx_name"*; do [ ! -e "$gx_dir" ] || gx_surveyed "$gx_dir" || gx_queue "$gx_dir"; done
        set -f
        ;;
    /?*)
        # Quotes are ignored, so this may be only the start of a name that contains a separator.
        set +f
        for gx_dir in "${gx_name%\\}"["$IFS"]*; do [ ! -e "$gx_dir" ] || gx_split=$gx_dir; done
        set -f
        [ ! -d "$gx_name" ] || gx_path="$gx_path $gx_name"
        gx_queue "$gx_name"
        ;;
    *[!A-Za-z0-9._+-]*) ;;
    [A-Za-z]?*) [ "$gx_count" -gt "$gx_names" ] || gx_queue "$gx_name" ;;
    esac
}

# Has gx_survey passed the system's program $1? Checking all of /usr/bin one by one would take minutes.
gx_surveyed() {
    # The survey skips directories, and cannot tell unusual names apart.
    case $1 in *[!A-Za-z0-9._/+@-]*) return 1 ;; *) [ -f "$1" ] || return 1 ;; esac
    case ${1#/usr} in /bin/*/* | /sbin/*/*) return 1 ;; /bin/* | /sbin/*) ;; *) return 1 ;; esac
    case $gx_doubts$gx_wrapped in "$gx_wrapped" | *[\ /]"${1##*/} "*) return 1 ;; esac
    for gx_listed in $gx_kept; do
        # shellcheck disable=SC3013 # dash, bash and BusyBox have it
        [ ! "${1%/*}" -ef "$gx_listed" ] || return 0
    done
    return 1
}

# gx_kubeconfig FILE: false if a client that loads it could start a credential plugin. Even a plugin that root owns
# takes arbitrary arguments and environment variables, so none is run. Escapes and YAML tags could hide the key.
# https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins
gx_kubeconfig() {
    gt_trusted "$1" || return 1
    [ -f "$gt_root$1" ] || return 0
    while read -r gx_line || [ -n "$gx_line" ]; do
        case " $gx_line " in
        ' #'*) ;;
        *[!A-Za-z0-9/+._-]exec[!A-Za-z0-9/+._-]* | *cmd-path*)
            gt_why="$1 (users[].user.exec)"
            return 1
            ;;
        *\\* | *!*)
            gt_why="$1 (YAML escape or tag)"
            return 1
            ;;
        esac
    done <"$gt_root$1"
}
