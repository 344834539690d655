#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# `sh` of the recorded node. The collection script honors $ROOT and runs unchanged. The fix agent
# always uses /, so each of its calls goes through confine.sh instead.
[ "$*" = -s ] || exec /bin/sh "$@"

confine() {
    while IFS= read -r line; do
        case $line in
        "gr_do "*) printf '%s\n' ". \"\$GORDIAN_RECORDING/confine\"; demo_do ${line#gr_do }" ;;
        *) printf '%s\n' "$line" ;;
        esac
    done
}

IFS= read -r first || exit 0
case $first in
gr_n=*) rest=confine ;;
*) rest='exec cat' ;;
esac
exec 3<&0
# In the background: the session ends with its shell, not with its input.
{ {
    printf '%s\n' "$first"
    $rest
} <&3 2>/dev/null & } | /bin/sh -s 3<&-
