# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# For probes and remedies alike.

# What goes into $(( )) must have been through here: bash runs what stands in brackets there. What is no number becomes 0.
number() {
    gt_bad=0
    for gt_v; do
        eval "gt_x=\$$gt_v"
        # 08 would be taken for octal, and be none.
        while case $gt_x in 0[0-9]*) ;; *) false ;; esac; do gt_x=${gt_x#0}; done
        case $gt_x in
        0x*[!0-9a-fA-F]* | 0x) eval "$gt_v=0"; gt_bad=1 ;;
        0x*) ;;
        '' | *[!0-9]*) eval "$gt_v=0"; gt_bad=1 ;;
        *) eval "$gt_v=\$gt_x" ;;
        esac
    done
    return "$gt_bad"
}

# True if a value from the node is safe as an argument: a program cannot take it for an option, nor a shell for a pattern.
operand() {
    case $1 in '' | -* | *[!A-Za-z0-9_.:/@%+=,-]*) return 1 ;; esac
}

# A node without awk loses the whole of each line that might hold a secret.
# shellcheck disable=SC2034
gt_suspect='[Kk][Ee][Yy]\|[Pp][Aa][Ss][Ss]\|[Tt][Oo][Kk][Ee][Nn]\|[Ss][Ee][Cc][Rr][Ee][Tt]\|[Aa][Uu][Tt][Hh]\|[Cc][Rr][Ee][Dd]\|:[^ ]*@\|eyJ'
