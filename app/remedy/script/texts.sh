# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# What leaves a node that is mended, and what comes back: texts without their secrets, and files changed all the same. Set
# are gr_filter (guard/script/filter.awk) and gr_patch (patch.awk).

# What a person will read has no secrets in it. $1 is the path, if the text is a file.
# shellcheck disable=SC2120 # agent.sh passes it
gr_clean() {
    if command -v awk >/dev/null; then
        { echo "$gr_n 0 ${1-}"; cat; echo; } | awk "$gr_filter"
    else
        sed "/$gt_suspect/s/.*/withheld/"
    fi
}

gr_said() {
    gr_x=$("$@" 2>&1)
    gr_e=$?
    [ -z "$gr_x" ] || printf '%s\n' "$gr_x" | gr_clean
    return "$gr_e"
}

# The file $1 as the patches after it make it, one after the other. A file that awk cannot carry is none for them.
gr_patched() {
    gr_f=$1
    shift
    [ "$({ cat "$gr_f"; echo; } | awk '{ printf "%s%s", sep, $0; sep = "\n" }' | sha256sum)" = "$(sha256sum <"$gr_f")" ] || return 7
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
    # No argument: every account can read those.
    { echo "$gr_n"; printf %s "$1" | base64 -d; echo "$gr_n"; cat; echo; } | awk "$gr_patch"
}
