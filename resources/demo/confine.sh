# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Confines the fix agent (app/fix/script) to the recording; sourced before each of its calls. Backups, hashes, the
# lock and the notes are the agent's own work, on files below $GORDIAN_ROOT. Any other call is refused.

PATH=$GORDIAN_RECORDING/bin:$GORDIAN_RECORDING/tools:$GORDIAN_RECORDING/writing
HOME=$GORDIAN_ROOT/root
demo_top=${demo_top:-$gr_top}
gr_top=$GORDIAN_ROOT$demo_top

# The directory is private, regardless of its owner and parents, and is deleted on exit.
# shellcheck disable=SC2034 # the agent reads them
gt_trusted() { gt_real=$1 gt_why='' gt_sticky=''; }
gt_prefetch() { :; }
gr_fit() { :; }
sync() { :; }
# Recorded processes are only PIDs in files, so none is started or killed.
setsid() { return 126; }
gr_static_pod() { systemctl restart kubelet; }

demo_refuse() {
    echo 'The demo node is a recording: it does not do that.'
    return 126
}

demo_look() {
    demo_said=$(gr_look "$@") || return
    echo "${demo_said%%"$GORDIAN_ROOT"*}${demo_said#*"$GORDIAN_ROOT"}"
}

# A read-only command: with the recording's paths, and without the tools that write.
demo_ask() {
    cd "$GORDIAN_ROOT" || return
    PATH=${PATH%:*}
    gr_ask "$1" "$(printf '%s\n' "$2" |
        sed -E 's#(^|[^[:alnum:]_./*}])/(bin|boot|etc|home|lib|opt|proc|root|run|sbin|snap|srv|sys|tmp|usr|var)\b#\1./\2#g')"
}

# demo_at N FUNCTION ARGUMENT...: its Nth argument is a path on the node.
demo_at() {
    demo_left=$1 demo_function=$2
    shift 2
    for demo_word; do
        shift
        demo_left=$((demo_left - 1))
        if [ "$demo_left" = 0 ]; then
            case $demo_word/ in
            */../* | [!/]*)
                demo_refuse
                return
                ;;
            esac
            demo_word=$GORDIAN_ROOT$demo_word
        fi
        set -- "$@" "$demo_word"
    done
    "$demo_function" "$@"
}

demo_do() {
    demo_number=$1 demo_call=$2
    shift 2
    case $demo_call in
    gr_look) gr_do "$demo_number" demo_at 1 demo_look "$@" ;;
    gr_read | gr_write | gr_aside) gr_do "$demo_number" demo_at 1 "$demo_call" "$@" ;;
    gr_keep | gr_restore) gr_do "$demo_number" demo_at 3 "$demo_call" "$@" ;;
    gr_ask) gr_do "$demo_number" demo_ask "$@" ;;
    gr_tools | gr_owner | gr_open | gr_close | gr_forget | gr_store | gr_note | gr_hand_over | gr_after | \
        gr_notes | gr_ran | gr_unit | gr_service)
        gr_do "$demo_number" "$demo_call" "$@"
        ;;
    *) gr_do "$demo_number" demo_refuse ;;
    esac
}
