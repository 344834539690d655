# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Shared by probes and fixes.

# Every value used in $(( )) must pass through here: bash executes array subscripts there. Non-numbers become 0.
number() {
    gt_bad=0
    for gt_v; do
        eval "gt_x=\$$gt_v"
        # 08 would be parsed as invalid octal.
        while case $gt_x in 0[0-9]*) ;; *) false ;; esac do gt_x=${gt_x#0}; done
        case $gt_x in
        0x*[!0-9a-fA-F]* | 0x)
            eval "$gt_v=0"
            gt_bad=1
            ;;
        0x*) ;;
        '' | *[!0-9]*)
            eval "$gt_v=0"
            gt_bad=1
            ;;
        *) eval "$gt_v=\$gt_x" ;;
        esac
    done
    return "$gt_bad"
}

# True if a value from the node is safe as an argument: it cannot be parsed as an option or a shell glob.
operand() {
    case $1 in '' | -* | *[!A-Za-z0-9_.:/@%+=,-]*) return 1 ;; esac
}
