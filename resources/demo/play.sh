#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Replays a command of the recorded node. Invoked under many names; the directory for each name holds an index with
# lines EXIT<tab>OUTPUT<tab>PATTERN, and the first shell pattern that matches the arguments is used:
#   NN          print NN.out, and NN.err to standard error
#   -           print nothing
#   root:PATH   print this file of the recording
#   start:PATH  print nothing, and save the current content of this file: a service reads its configuration
#               when it starts
#   real        run the real binary (only if it reads nothing but its arguments and files)
# While the node is fixed, output recorded for that state takes precedence.
name=${0##*/}
tab='	'
for directory in "$GORDIAN_RECORDING/fixed/commands/$name" "$GORDIAN_RECORDING/commands/$name"; do
    [ -f "$directory/index" ] || continue
    while IFS=$tab read -r code output pattern; do
        case "$*" in
        $pattern)
            case $output in
            -) ;;
            real) exec "$GORDIAN_RECORDING/real/$name" "$@" ;;
            root:*) cat "$GORDIAN_ROOT${output#root:}" 2>/dev/null ;;
            start:*) cat "$GORDIAN_ROOT${output#start:}" >"$GORDIAN_RECORDING/started" ;;
            *)
                [ ! -f "$directory/$output.err" ] || cat "$directory/$output.err" >&2
                cat "$directory/$output.out"
                ;;
            esac
            exit "$code"
            ;;
        esac
    done <"$directory/index"
done
echo "$name $*" >>"$GORDIAN_RECORDING/unanswered"
echo "$name: the recording has no output for: $*" >&2
exit 127
