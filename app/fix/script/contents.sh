# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Redacts text that leaves a node during a fix, and applies edits made to the redacted files. Expects gr_filter
# (guard/script/filter.awk) and gr_patch (patch.awk).

# Redacts secrets from user-visible text. $1 is the path, if the text is a file.
# shellcheck disable=SC2120 # agent.sh passes it
gr_clean() {
    {
        echo "$gr_n 0 ${1-}"
        cat
        echo
    } | awk "$gr_filter"
}

gr_said() {
    gr_x=$("$@" 2>&1)
    gr_e=$?
    ! gx_denied "$GORDIAN_PROBE" || {
        gr_exposed "$gt_why"
        return
    }
    [ -z "$gr_x" ] || printf '%s\n' "$gr_x" | gr_clean
    return "$gr_e"
}

# Prints file $1 with the following patches applied in order. Rejects a file that awk cannot reproduce exactly.
gr_patched() {
    gr_f=$1
    shift
    [ "$({
        cat "$gr_f"
        echo
    } | awk '{ printf "%s%s", sep, $0; sep = "\n" }' | sha256sum)" = "$(sha256sum <"$gr_f")" ] || return 7
    gr_apply "$@" <"$gr_f"
}

gr_apply() {
    if [ $# = 1 ]; then
        gr_once "$1"
    else
        gr_one=$1
        shift
        gr_once "$gr_one" | gr_apply "$@"
    fi
}

gr_once() {
    # Not an argument: any user can read those.
    {
        echo "$gr_n"
        printf %s "$1" | base64 -d
        echo "$gr_n"
        cat
        echo
    } | awk "$gr_patch"
}
