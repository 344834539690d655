# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Gives root a PATH in which only checked programs resolve, whoever searches it: the shell, timeout, xargs,
# awk or kubeadm.
# Needs trust.sh and executables.sh.
#
# Usually every program passes, and PATH only loses its untrusted directories. Otherwise it starts with a directory of
# stand-ins, which record the call and fail, and a directory with a withheld program is replaced by links to its other
# programs. All of that is in a tmpfs that is mounted nowhere: it exists only as descriptor 6 (gx_box) of this shell and
# its children.

PASSED_OVER=''

# gx_init TOOL...: sets PATH. TOOL are the programs of the calling script.
# False if nothing may run; gt_why is then the path at fault.
# If one of these fails the check, the system's copies take their place, and PASSED_OVER is the path at fault.
gx_init() {
    unset TIME_STYLE QUOTING_STYLE
    gt_system=/usr/bin:/bin: gx_tools="$* /bin/sh chmod grep ln mkdir mount sleep unshare"
    gx_directories "$PATH"
    # shellcheck disable=SC2086 # one word a tool
    gx_check $gx_tools || gx_replace_tools || return 1
    gx_survey || {
        gt_why=$PATH
        return 1
    }
    gx_judge
    ! gx_callers || gx_judge
    gx_first=${gx_first:-$PASSED_OVER}
    [ -z "$gx_first" ] || gx_withhold || {
        gt_why=$gx_first
        return 1
    }
}

# Only the tools change their place: any other name must still find the program that the node uses.
gx_replace_tools() {
    PASSED_OVER=${gt_why%%"$gt_nl"*} gx_replaced=" $gx_tools " gx_safe=' '
    # Until gx_withhold sets the final one.
    PATH=$gt_system$PATH
    # shellcheck disable=SC2086 # one word a tool
    gx_check $gx_tools
}

# Splits search path $1 into gx_kept and gx_dropped, one word a directory.
gx_directories() {
    gx_kept='' gx_dropped='' gx_safe=' '
    IFS=:
    # shellcheck disable=SC2086 # one word a directory
    {
        set -f
        set -- $1
        set +f
    }
    unset IFS
    gt_prefetch "$@"
    for gx_dir; do
        case $gx_dir in *[!A-Za-z0-9._/+@-]*) continue ;; /*) [ -d "$gx_dir" ] || continue ;; *) continue ;; esac
        if gt_trusted "$gx_dir" && [ -z "$gt_sticky" ]; then
            case $gt_real in *[!A-Za-z0-9._/+@-]*) continue ;; esac
            [ "$gx_dir" != "$gx_bundled" ] || gx_bundled=$gt_real
            case "$gx_kept " in *" $gt_real "*) ;; *) gx_kept="$gx_kept $gt_real" ;; esac
        else
            gx_dropped="$gx_dropped $gx_dir"
        fi
    done
    # shellcheck disable=SC2086
    {
        gx_join $gx_kept $gx_dropped
        export GORDIAN_PATH="$gx_path"
        gx_join $gx_kept
    }
    # An empty PATH would be the working directory.
    PATH=${gx_path:-/nowhere}
}

gx_join() {
    IFS=:
    gx_path="$*"
    unset IFS
}

# Sets gx_doubts to the files in PATH, and the targets of its links, that are not plainly root's. Checking thousands of
# programs one by one would take seconds; this takes one listing for each level of links.
gx_survey() {
    gx_doubts=' ' gx_links='' gx_parents=' ' gx_level=0 gx_short=''
    for gx_dir in $gx_kept; do set -- "$@" "$gx_dir"/*; done
    while [ $# -gt 0 ] && [ $((gx_level += 1)) -le 8 ]; do
        # Without the files of 2,000 bytes or more that only root can write. The line of / shows that this has worked.
        gx_list=$(PATH=$gt_system$PATH ls -ldnq -- / "$@" 2>/dev/null |
            grep -vE '^-....-..-[^ ]* +[0-9]+ +0 +[0-9]+ +([2-9]|1[0-9])[0-9]{3,} ')
        gx_targets=''
        [ -n "$gx_list" ] || return 1
        set -f
        IFS=$gt_nl
        # shellcheck disable=SC2086 # one word a line, then its fields
        for gx_line in $gx_list; do
            unset IFS
            set -- $gx_line
            case $3$1 in
            *[0-9]d*) ;;
            0l*) gx_link "$@" ;;
            0-????-??-?*) gx_short="$gx_short $9" ;;
            *) gx_doubts="$gx_doubts${9-} " ;;
            esac
        done
        unset IFS
        # shellcheck disable=SC2086
        {
            set -- $gx_targets
            set +f
        }
    done
    gx_doubts="$gx_doubts$* "
    # A short script that points outside the system's directories may be a handwritten wrapper.
    # shellcheck disable=SC2086 # one word a file
    {
        set -f
        gx_doubt -E '(^|[^A-Za-z0-9_}.])/((data|home|mnt|opt|root|srv|tmp)/|usr/local/([^s]|s[^h]))' $gx_short
        set +f
    }
    # shellcheck disable=SC2086 # one word a directory
    gt_prefetch $gx_parents
    for gx_dir in $gx_parents; do gt_trusted "$gx_dir" && [ -z "$gt_sticky" ] || gx_doubts="$gx_doubts$gx_dir "; done
    gx_spread
}

# gx_doubt OPTION PATTERN FILE...: doubts the text files that match.
gx_doubt() {
    for gx_name in $(grep -lIs "$@" /dev/null); do gx_doubts="$gx_doubts$gx_name "; done
}

# Takes the fields of a symlink's line.
# Adds LINK:TARGET to gx_links, and the target and its directory to what must be checked.
gx_link() {
    gx_dir=${9%/*} gx_name=${11-}
    case $#$9$gx_name in
    *[!A-Za-z0-9._/+@-]* | [!1]* | 1[!1]*)
        gx_doubts="$gx_doubts$9 "
        return
        ;;
    esac
    # The directories of PATH are real paths, and have been listed.
    case $gx_level$gx_name in
    1/* | 1./*) ;;
    1../*) gx_dir=${gx_dir%/*} gx_name=${gx_name#../} ;;
    1*/* | 1.*) ;;
    1*)
        gx_links="$9:$gx_dir/$gx_name $gx_links"
        return
        ;;
    esac
    case $gx_name in /*) ;; *) gx_name=$gx_dir/$gx_name ;; esac
    gx_links="$9:$gx_name $gx_links" gx_targets="$gx_targets $gx_name"
    case $gx_parents in *" ${gx_name%/*}/ "*) ;; *) gx_parents="$gx_parents${gx_name%/*}/ " ;; esac
    # It may be a wrapper.
    case $gx_name in /usr/local/* | /opt/* | /root/* | /srv/* | /home/*) gx_doubts="$gx_doubts$9 " ;; esac
}

# A link is in doubt if its target or the target's directory is.
gx_spread() {
    gx_list=
    while [ "$gx_list" != "$gx_doubts" ] && [ "$gx_doubts" != '  ' ]; do
        gx_list=$gx_doubts
        for gx_line in $gx_links; do
            gx_name=${gx_line#*:}
            case $gx_doubts in
            *" ${gx_line%:*} "*) ;;
            *" $gx_name "* | *" ${gx_name%/*}/ "*) gx_doubts="$gx_doubts${gx_line%:*} " ;;
            esac
        done
    done
}

# Checks the doubtful programs and all scripts outside the system's directories. Sets gx_bad to the files that fail,
# gx_withheld to lines "NAME PATH-AT-FAULT" for the names that would resolve to such a file, and gx_first to one
# path at fault.
gx_judge() {
    gx_bad=' ' gx_withheld='' gx_first='' gx_safe=' '
    set -f
    for gx_file in $gx_doubts; do
        case "$gx_kept " in *" ${gx_file%/*} "*) [ -d "$gx_file" ] || set -- "$@" "$gx_file" ;; esac
    done
    set +f
    for gx_dir in $gx_kept; do
        case ${gx_dir#/usr} in /bin | /sbin | /snap/* | "$gx_bundled") continue ;; esac
        for gx_file in "$gx_dir"/*; do
            case $gx_doubts in *" $gx_file "*) continue ;; esac
            [ -f "$gx_file" ] && [ -x "$gx_file" ] || continue
            read -r gx_line <"$gx_file"
            case $gx_line in ?ELF*) ;; *) set -- "$@" "$gx_file" ;; esac
        done
    done
    # shellcheck disable=SC2086 # one word a name
    if ! gx_check "$@" $gx_wrapped; then
        for gx_each; do
            gx_check "$gx_each" || {
                gx_bad="$gx_bad$gx_each " gx_first=${gx_first:-$gt_why}
                gx_refuse "${gx_each##*/}"
            }
        done
        for gx_each in $gx_wrapped; do gx_refuse "$gx_each"; done
    fi
    # Its programs are installed: they must be reported as skipped, not as missing.
    for gx_place in $gx_dropped; do
        gx_room=1000
        for gx_each in "$gx_place"/*; do
            [ $((gx_room -= 1)) -gt 0 ] || break
            gx_refuse "${gx_each##*/}"
        done
    done
}

# The system's scripts name their interpreter, and often other programs, by path.
# Doubts those that name one that failed there, if any.
gx_callers() {
    gx_list=
    for gx_file in $gx_bad; do
        case ${gx_file#/usr} in
        /bin/* | /sbin/*) gx_daemons "$gx_file" || gx_list="$gx_list${gx_list:+$gt_nl}${gx_file#/usr/}" ;;
        esac
    done
    [ -n "$gx_list" ] || return 1
    for gx_dir in $gx_kept; do
        case ${gx_dir#/usr} in /bin | /sbin) gx_doubt -Fw "$gx_list" "$gx_dir"/* ;; esac
    done
    gx_spread
}

gx_refuse() {
    case $1 in *[!A-Za-z0-9._+@-]*) return ;; esac
    ! gx_check "$1" || return 0
    # It becomes part of a script.
    case $gt_why in *[!A-Za-z0-9._/+@\ \(\)\>-]*) gt_why=$gx_file ;; esac
    case $gt_why in *[!A-Za-z0-9._/+@\ \(\)\>-]*) gt_why=$1 ;; esac
    gx_withheld="$gx_withheld$1 $gt_why$gt_nl" gx_first=${gx_first:-$gt_why}
}

# Opens an empty tmpfs as descriptor 6. Its mount namespace ends with the helper process.
gx_open() {
    # shellcheck disable=SC2016 # the inner shell's
    gx_name=$(unshare -m --propagation private \
        /bin/sh -c 'mount -n -i -t tmpfs -o mode=755,size=32m gordian /proc/fs && cd /proc/fs &&
        read -r pid rest </proc/self/stat && echo "$pid $$" && exec sleep 300 >&-' </dev/null 2>/dev/null &)
    [ -n "$gx_name" ] || return 1
    command exec 6<"/proc/${gx_name% *}/cwd"
    set -- $?
    kill "${gx_name#* }"
    return "$1"
}

gx_withhold() {
    gx_open && mkdir -m 755 "$gx_box/withheld" || return 1
    set -f
    IFS=$gt_nl
    for gx_line in "gordian-test test" $gx_withheld; do
        # shellcheck disable=SC2016 # the stand-in's
        printf '#!/bin/sh\nwhy="%s"\necho "${0##*/}: not run: another account can change $why" >&2\n%s\nexit 126\n' \
            "${gx_line#* }" "echo \"\$why\" 2>/dev/null >>\"$gx_box/denied.\$GORDIAN_PROBE\"" \
            >"$gx_box/withheld/${gx_line%% *}" || gx_line=
        [ -n "$gx_line" ] || break
    done
    unset IFS
    set +f
    [ -n "$gx_line" ] && chmod 755 "$gx_box"/withheld/* || return 1
    set -- "$gx_box/withheld"
    if [ -n "$PASSED_OVER" ]; then
        mkdir -m 755 "$gx_box/tools" || return 1
        for gx_each in $gx_replaced; do
            gx_file=$(command -v "$gx_each")
            case $gx_file in /*) ln -sf "$gx_file" "$gx_box/tools/" || return 1 ;; esac
        done
        set -- "$gx_box/tools" "$@"
    fi
    for gx_dir in $gx_kept; do
        # A child that closes descriptor 6 must still find the system's programs, so there the stand-ins
        # only come first.
        case ${gx_dir#/usr} in /bin | /sbin) ;; *) gx_mirror "$gx_box/$#" || return 1 ;; esac
        set -- "$@" "$gx_dir"
    done
    gx_join "$@"
    PATH=$gx_path
    # A security policy may forbid executing from a tmpfs, and the search would then go on.
    GORDIAN_PROBE='' gordian-test 2>/dev/null
    gx_denied ''
}

# If gx_dir has a file that failed, links its other files into the new directory $1, and sets gx_dir to that.
gx_mirror() {
    case $gx_bad in *" $gx_dir/"*) ;; *) return 0 ;; esac
    gx_place=$1
    set --
    for gx_file in "$gx_dir"/*; do
        case $gx_file in *[!A-Za-z0-9._/+@-]*) continue ;; esac
        case $gx_bad in *" $gx_file "*) ;; *) set -- "$@" "$gx_file" ;; esac
    done
    gx_dir=$gx_place
    mkdir -m 755 "$gx_dir" && { [ $# = 0 ] || ln -s "$@" "$gx_dir/"; }
}
