# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Runs one wave: many probes in parallel, each with its limits, their output serialized on standard output.
#
# Anonymous pipes: in `: | { exec 7<>/proc/self/fd/0; ...; }` all descendants can read and write descriptor 7.
# Two are enough:
#   7  the lock on standard output. It holds one line feed; the process that reads it may write, then puts it back.
#   8  events for gn_main, J being a job: "p J PID I" its probe I runs as PID; "n J - I" probe I need not run; "a J PID"
#      its supervisor; "c J PID" its output buffer; "r J" it has exited; "s J" its status was sent; "d J" its output
#      was sent; "t" a second passed; "x" the link is down.
#   9  standard output of the session.
#
# A job is a single probe (its number) or a lane of several (comma-separated numbers). Either is a pipeline:
#   gn_ask     runs the probe, keeps the last 4 KiB of its standard error, sends its status
#   gn_lane    runs probes in sequence and writes their frames itself: a supervisor costs more than ten quick probes,
#              so a lane shares one
#   gn_keep    buffers the output until the job exits or the cap is reached, then takes the lock
#   gn_send    sends the output and releases the lock
# A probe cannot block the wave: gn_main kills it at its timeout, and if even KILL fails (uninterruptible sleep),
# reports that and continues. A lane starts no probe after three seconds, so that its output gets sent: the remaining
# probes form a new lane, or four if a probe stalls it. If a lane loses output (cap reached, or killed), the workstation
# reruns those probes individually.
#
# On a busy node all these times are multiplied by PACE, and fewer jobs run at once (gn_pace).

# Hundredths of a second since boot, without forking.
gn_now() {
    if IFS=' .' read -r gn_a gn_b gn_c 2>/dev/null </proc/uptime; then
        gn_t=$((gn_a * 100 + 1$gn_b - 100))
    else
        gn_t=$(date +%s)00
    fi
}

# The real PID of this subshell ($$ is the session's).
gn_me() {
    read -r gn_a gn_b </proc/self/stat
    echo "$1 $gn_j $gn_a $2" >&8
}

gn_lock() { read -r gn_a <&7; }
gn_free() { echo >&7; }

# Filters all data that leaves the node, redacting secrets by pattern. The first line gives the frame mark and the byte
# limit, and one newline is added after the last (see guard/script/filter.awk).
gn_clean() {
    trap - PIPE
    # awk buffers a whole line: an endless one must not exhaust the memory of the node.
    ulimit -v 1000000
    awk "$gn_filter"
} 2>/dev/null

# The last $1 bytes of input, in whole lines: a partial line could expose a secret whose name is cut off.
# Replaces the calling shell, so use it last in a pipeline.
gn_last() {
    exec awk -v most="$1" '
        {
            line[NR] = $0
            size += length($0) + 1
            while (size > most) { size -= length(line[++gone]) + 1; delete line[gone] }
        }
        END { while (gone < NR) print line[++gone] }'
}

# The probe itself.
gn_probe() {
    trap - PIPE
    GORDIAN_PROBE=$$.$gn_w.$gn_j.
    export GORDIAN_PROBE
    unset gn_n gn_e
    # Descriptor 9 is for `incomplete`; 6 is taken by guard/script/searchpath.sh.
    eval "$gn_run" 9>&1
}

# A probe that has called a withheld program ends like one that `requires` stops, even if it ignored the failure.
gn_denied() {
    ! gx_denied "$$.$gn_w.$gn_j." || {
        printf '\n%s\n' "$gt_why" >&2
        gn_x=122
    }
}

# Probe $1: sets gn_id and the rest, and gn_why if it is not to be run.
gn_read() {
    gn_i=$1
    gn_cap=0 gn_any= gn_root=0 gn_end=head gn_sec=5 gn_why= gn_place= gn_tidy=
    "gn_q$gn_i"
    # After gn_hold it is stalling its lane: a fifth of its timeout, from 1 s to just under the usual 2 s
    # connect timeout.
    gn_hold=$((PACE * (gn_sec < 5 ? 100 : gn_sec > 9 ? 190 : gn_sec * 20)))
    gn_sec=$((PACE * gn_sec))
    case $gn_off in
    *",$gn_i,"*)
        gn_why=changeable
        gn_place=${gn_off#*",$gn_i,"} gn_place=${gn_place#*' '} gn_place=${gn_place%%"$gn_nl"*}
        return
        ;;
    esac
    if [ "$gn_root" = 1 ] && [ "$gn_uid" != 0 ]; then
        gn_why=denied
        return
    fi
    for gn_f in $gn_any; do
        have "$gn_f" && return
    done
    [ -z "$gn_any" ] || gn_why=missing
}

gn_ask() {
    gn_me a
    gn_now
    gn_t0=$gn_t
    exec 4>&1
    if [ "$gn_end" = head ]; then echo "$gn_n $gn_cap"; else echo "$gn_n 0"; fi
    echo "$gn_n M $gn_s"
    gn_e=$(
        {
            gn_me p "$gn_i"
            (
                exec 4>&- 8>&-
                gn_probe
            )
            gn_x=$?
            gn_denied
            gn_now
            echo >&2
            echo "$gn_x $gn_t" >&2
            echo "r $gn_j" >&8
        } 2>&1 >&4 7>&- 9>&- | gn_last 4096 4>&- 7>&- 8>&- 9>&-
    )
    echo 2>/dev/null
    # The last line has the exit status. If it is missing, the probe was killed.
    gn_now
    gn_state=late gn_x=-
    gn_a=${gn_e##*"$gn_nl"}
    case $gn_a in
    [0-9]*' '[0-9]*)
        gn_state=ran gn_x=${gn_a% *} gn_t=${gn_a#* }
        gn_e=${gn_e%"$gn_nl"*} gn_e=${gn_e%"$gn_nl"}
        ;;
    esac
    gn_lock
    echo "$gn_n S $gn_w $gn_id $gn_state $gn_x $(((gn_t - gn_t0) * 10))" >&9
    [ -z "$gn_e" ] || {
        echo "$gn_n 0"
        printf '%s\n' "$gn_e"
    } | gn_clean >&9 7>&- 8>&-
    echo "$gn_n E $gn_w $gn_id" >&9
    gn_free
    echo "s $gn_j" >&8
}

# Lane frames: D output, S status (seventh word: standard error comes later), F standard error, L end of lane,
# written by gn_send: any frame still open then was truncated.
gn_lane() {
    gn_me a
    exec 4>&1
    echo "$gn_n $gn_cap"
    gn_each "$@" 2>&1 >&4 7>&- 9>&- | gn_last $(($# * 4096)) >&4 7>&- 8>&- 9>&-
    echo 2>/dev/null
    echo "s $gn_j" >&8
}

# Probes share a shell until one terminates it (exit, na, a signal). The shell reports the start time, running probe and
# remaining probes on descriptor 3, then a lone period when done.
gn_each() {
    gn_s0=$gn_t
    while [ $# -gt 0 ]; do
        gn_e=$(gn_shell "$@" 3>&1 >&4)
        gn_x=$?
        set -- ${gn_e##*.}
        [ $# -gt 0 ] || break
        gn_t0=$1
        gn_read "$2"
        shift 2
        gn_ended || break
    done
    echo "r $gn_j" >&8
}

gn_shell() {
    trap - PIPE
    for gn_i; do
        shift
        gn_read "$gn_i"
        if [ -n "$gn_why" ]; then
            echo "n $gn_j - $gn_i" >&8
            echo "$gn_n S $gn_w $gn_id $gn_why - 0"
            [ -z "$gn_place" ] || echo "$gn_place"
            echo "$gn_n E $gn_w $gn_id"
            continue
        fi
        gn_t0=$gn_t
        echo ".$gn_t0 $gn_i $*" >&3
        echo "$gn_n M $gn_s"
        echo "$gn_n D $gn_w $gn_id"
        echo "$gn_n F $gn_w $gn_id" >&2
        if [ -n "$gn_tidy" ]; then
            gn_me p "$gn_i"
            gn_among "$gn_n"
        else
            (
                gn_me p "$gn_i"
                exec 3>&- 4>&- 8>&-
                gn_probe
            )
        fi
        gn_x=$?
        echo . >&3
        gn_ended || break
    done
}

# Runs a probe in the shared shell, then restores its state. The nonce is hidden from the probe in $1.
gn_among() {
    eval "$gn_tidy"
    gn_probe 3>&- 4>&- 8>&-
    set -- "$1" $?
    eval "$gn_tidy"
    set +f
    unset IFS
    gn_n=$1
    return "$2"
}

# Closes the frames of the probe that exited with gn_x. False stops the lane.
gn_ended() {
    gn_denied
    gn_now
    gn_state=ran
    if [ "$gn_x" -ge 128 ] && { [ "$gn_t" -ge $((gn_t0 + gn_sec * 100)) ] || [ "$gn_t" -ge "$gn_stop" ]; }; then
        gn_state=late gn_x=-
    fi
    echo "$gn_n E $gn_w $gn_id"
    echo "$gn_n E $gn_w $gn_id" >&2
    echo "$gn_n S $gn_w $gn_id $gn_state $gn_x $(((gn_t - gn_t0) * 10)) +"
    echo "$gn_n E $gn_w $gn_id"
    [ "$gn_t" -lt $((gn_t0 + gn_hold)) ] && [ "$gn_t" -lt $((gn_s0 + PACE * 300)) ] && [ "$gn_t" -lt "$gn_stop" ]
}

gn_keep() {
    gn_me c
    gn_clean 7>&- 8>&- 9>&-
    exec 0</dev/null
    gn_lock
    [ -n "$gn_quick" ] || echo "$gn_n D $gn_w $gn_id" >&9
}

gn_send() {
    tail -c "$gn_cap" >&9 7>&- 8>&-
    if [ -n "$gn_quick" ]; then echo "$gn_n L $gn_w" >&9; else echo "$gn_n E $gn_w $gn_id" >&9; fi
    gn_free
    echo "d $gn_j" >&8
}

# A probe that is not run: status without output.
gn_skip() {
    gn_lock
    echo "$gn_n S $gn_w $gn_id $1 - 0" >&9
    [ -z "$gn_place" ] || echo "$gn_place" >&9
    echo "$gn_n E $gn_w $gn_id" >&9
    gn_free
    echo "s $gn_j" >&8
    echo "d $gn_j" >&8
}

# Starts a job.
gn_start() {
    gn_jobs=$((gn_jobs + 1))
    gn_j=$gn_jobs gn_quick=
    case $1 in
    *,*)
        IFS=,
        set -- $1
        unset IFS
        gn_quick=$*
        ;;
    esac
    gn_k=0
    for gn_i; do
        gn_read "$gn_i"
        # Space for its marks and its standard error.
        gn_k=$((gn_k + gn_cap + 5120))
    done
    [ -z "$gn_quick" ] || {
        gn_read "$1"
        gn_cap=$gn_k gn_end=head
    }
    eval "gn_left$gn_j=2 gn_due$gn_j=$((gn_t + gn_sec * 100)) gn_step$gn_j=0" \
        "gn_pid$gn_j= gn_keep$gn_j= gn_ask$gn_j= gn_held$gn_j= gn_seen$gn_j="
    eval "gn_cur$gn_j=\$gn_i gn_rest$gn_j=\${gn_quick#\$gn_i} gn_split$gn_j=$((gn_t + gn_hold))"
    gn_live="$gn_live $gn_j" gn_count=$((gn_count + 1))
    if [ -n "$gn_quick" ]; then
        gn_lane "$@" | gn_keep 4>&- | gn_send &
    elif [ -n "$gn_why" ]; then
        gn_skip "$gn_why" &
    else
        gn_ask | gn_keep 4>&- | gn_send &
    fi
}

# Job $1 has reached its probe $2.
gn_begun() {
    eval "gn_x=\$gn_rest$1"
    gn_new=
    for gn_f in $gn_x; do
        [ "$gn_f" = "$2" ] || gn_new="$gn_new $gn_f"
    done
    gn_read "$2"
    gn_now
    eval "gn_cur$1=$2 gn_rest$1=\$gn_new gn_step$1=0 gn_split$1=$((gn_t + gn_hold)) gn_due$1=$((gn_t + gn_sec * 100))"
}

# Splits the rest of lane $1 into four lanes: one probe hangs, and others may too.
gn_requeue() {
    eval "gn_new=\$gn_rest$1 gn_rest$1="
    set -- '' '' '' ''
    for gn_f in $gn_new; do
        set -- "$2" "$3" "$4" "${1:+$1,}$gn_f"
    done
    gn_queue="$gn_queue $*"
}

# Queues the rest of lane $1 as the next lane.
gn_relay() {
    eval "set -- $1 \$gn_rest$1"
    gn_x=$1
    shift
    IFS=,
    gn_queue="$gn_queue $*"
    unset IFS
    eval "gn_rest$gn_x="
}

# Sets gn_l to a process and all its descendants.
gn_tree() {
    gn_l=$1 gn_todo=$1
    while [ -n "$gn_todo" ]; do
        gn_new=
        if [ -e "/proc/$$/task/$$/children" ]; then
            for gn_f in $gn_todo; do
                for gn_k in "/proc/$gn_f/task/"*/children; do
                    gn_x=
                    read -r gn_x 2>/dev/null <"$gn_k"
                    gn_new="$gn_new $gn_x"
                done
            done
        else
            for gn_k in /proc/[0-9]*/stat; do
                read -r gn_x 2>/dev/null <"$gn_k" || continue
                gn_f=${gn_x%% *}
                set -- ${gn_x##*)}
                case " $gn_todo " in
                *" $2 "*) gn_new="$gn_new $gn_f" ;;
                esac
            done
        fi
        set -- $gn_new
        gn_todo=$*
        gn_l="$gn_l $gn_todo"
    done
}

gn_kill() {
    for gn_f in $2; do
        kill "-$1" "$gn_f" 2>/dev/null
    done
}

# Only the descendants of a process.
gn_below() {
    gn_tree "$1"
    gn_l=${gn_l#"$1"}
}

# Processes started by a probe, even outside its tree.
gn_tagged() {
    gn_l=
    for gn_f in $(grep -l "GORDIAN_PROBE=$$[.]$gn_w[.]$1[.]" /proc/[0-9]*/environ 2>/dev/null); do
        gn_f=${gn_f#/proc/}
        gn_l="$gn_l ${gn_f%/environ}"
    done
}

# Probe timeout: TERM, a second later KILL, a second later it is abandoned and its supervisor reports the status.
gn_late() {
    eval "gn_p=\$gn_pid$1 gn_q=\$gn_keep$1 gn_r=\$gn_ask$1 gn_s0=\$gn_step$1 gn_v=\$gn_seen$1"
    case $gn_s0 in
    0)
        [ -z "$gn_p" ] || gn_tree "$gn_p"
        [ -z "$gn_p" ] || gn_kill TERM "$gn_l"
        eval "gn_seen$1=\$gn_l"
        ;;
    1)
        [ -z "$gn_p" ] || gn_tree "$gn_p"
        gn_kill KILL "$gn_v"
        [ -z "$gn_p" ] || gn_kill KILL "$gn_l"
        gn_tagged "$1"
        gn_kill KILL "$gn_l"
        ;;
    *)
        gn_requeue "$1"
        gn_j=$1
        eval "gn_read \$gn_cur$1"
        [ -z "$gn_r" ] || {
            gn_tree "$gn_r"
            gn_kill KILL "$gn_l"
        }
        [ -z "$gn_q" ] || {
            gn_below "$gn_q"
            gn_kill KILL "$gn_l"
        }
        (
            gn_lock
            echo "$gn_n S $gn_w $gn_id late - $((gn_sec * 1000 + 2000))" >&9
            echo "$gn_n E $gn_w $gn_id" >&9
            gn_free
            echo "s $gn_j" >&8
        ) &
        eval "gn_due$1="
        return
        ;;
    esac
    eval "gn_step$1=$((gn_s0 + 1)) gn_due$1=$((gn_t + PACE * 90))"
}

# The probe exited, but a leftover process holds its output open: kill it, keep the output.
gn_held() {
    eval "gn_q=\$gn_keep$1 gn_s1=\$gn_held$1 gn_held$1=1 gn_due$1=$((gn_t + PACE * 90))"
    gn_tagged "$1"
    gn_kill KILL "$gn_l"
    # If that failed too, drop the remainder.
    [ -z "$gn_s1" ] || gn_late "$1"
}

gn_watch() {
    gn_now
    if [ "$gn_t" -ge "$gn_stop" ] && [ -z "$gn_over" ]; then
        gn_over=1 gn_queue=
        for gn_v in $gn_live; do
            eval "gn_rest$gn_v=; [ \$gn_step$gn_v != 0 ] || gn_due$gn_v=0"
        done
    fi
    for gn_g in $gn_live; do
        eval "gn_due=\$gn_due$gn_g gn_s0=\$gn_step$gn_g"
        # The lane starts no more probes after this.
        [ "$gn_t" -le $((gn_split$gn_g)) ] || gn_requeue "$gn_g"
        [ -n "$gn_due" ] && [ "$gn_t" -ge "$gn_due" ] || continue
        if [ "$gn_s0" = ended ]; then
            gn_held "$gn_g"
        else
            gn_late "$gn_g"
        fi
    done
    # Heartbeat, which also detects a lost connection. Only every third second, because it costs a process.
    gn_ticks=$((gn_ticks + PACE))
    if [ -z "$gn_beat" ] && [ "$gn_ticks" -ge 3 ]; then
        gn_ticks=0
        gn_beat=1
        (
            gn_lock
            if echo "$gn_n B" >&9; then echo b >&8; else echo x >&8; fi
            gn_free
        ) &
    fi
}

gn_tick() {
    exec 0</dev/null 1>/dev/null 9>&- 7>&-
    gn_k=0
    while [ "$gn_k" -lt $((gn_total + 120)) ] && sleep "$PACE"; do
        gn_k=$((gn_k + PACE))
        echo t >&8
    done
    echo x >&8
}

gn_finished() {
    eval "gn_left$1=\$((gn_left$1 - 1)); gn_k=\$gn_left$1"
    [ "$gn_k" = 0 ] || return
    gn_new=
    for gn_f in $gn_live; do
        [ "$gn_f" = "$1" ] || gn_new="$gn_new $gn_f"
    done
    gn_live=$gn_new gn_count=$((gn_count - 1))
}

gn_main() {
    trap '' PIPE
    gn_live= gn_count=0 gn_over= gn_beat= gn_ticks=0 gn_jobs=0 gn_queue=$*
    gn_now
    gn_stop=$((gn_t + gn_total * 100))
    gn_tick &
    gn_ticker=$!
    gn_free
    while :; do
        for gn_x in $gn_queue; do
            [ "$gn_count" -lt "$gn_par" ] || break
            gn_queue=${gn_queue#*"$gn_x"}
            gn_now
            gn_start "$gn_x"
        done
        [ "$gn_count" -gt 0 ] || break
        read -r gn_ev gn_o gn_x gn_y <&8
        case $gn_ev in
        p)
            eval "gn_pid$gn_o=$gn_x"
            gn_begun "$gn_o" "$gn_y"
            ;;
        n) gn_begun "$gn_o" "$gn_y" ;;
        a) eval "gn_ask$gn_o=$gn_x" ;;
        c) eval "gn_keep$gn_o=$gn_x" ;;
        r)
            gn_now
            [ "$gn_t" -lt $((gn_split$gn_o)) ] || gn_requeue "$gn_o"
            gn_relay "$gn_o"
            eval "gn_step$gn_o=ended gn_due$gn_o=$((gn_t + PACE * 50))"
            ;;
        s | d) gn_finished "$gn_o" ;;
        t) gn_watch ;;
        b) gn_beat= ;;
        x) break ;;
        esac
    done
    gn_tree "$gn_ticker"
    gn_kill KILL "$gn_l"
    # Leave no processes behind after any failure.
    if [ "$gn_ev" = x ]; then
        read -r gn_a gn_b </proc/self/stat
        gn_below "$gn_a"
        gn_kill KILL "$gn_l"
    fi
}

# Skips probes that declare an untrusted program, name one by its path, or load a kubeconfig that could run one.
# PATH protects all other calls.
# System accounts may own files that root reads, but not files it executes, so these checks have their own cache.
gn_executables() {
    gt_daemons= gt_good=$gn_strict gt_open=$gt_nl gn_z= gn_i=0
    while [ $((gn_i += 1)) -le "$gn_probes" ]; do
        "gn_q$gn_i"
        gn_z="$gn_z $gn_paths"
    done
    # Usually all of them pass, and together they take a few calls of `ls`. A recording has its own binaries.
    # shellcheck disable=SC2086 # names and patterns
    if [ -n "$ROOT" ] || gx_named $gn_z; then gn_z=; fi
    while [ $((gn_i -= 1)) -gt 0 ]; do
        "gn_q$gn_i"
        gn_allowed || gn_off="$gn_off,$gn_i, ${gt_why%%"$gn_nl"*}$gn_nl"
    done
    gn_strict=$gt_good gt_daemons=1
}

gn_allowed() {
    # shellcheck disable=SC2086 # names and patterns
    [ -z "$gn_z" ] || gx_named $gn_paths || return 1
    for gn_f in $gn_any; do [ ! -e "$gx_box/withheld/$gn_f" ] || gx_check "$gn_f" || return 1; done
    for gn_f in $gn_configs; do gx_kubeconfig "$gn_f" || return 1; done
}

# gn_refuse STATE WHAT: a tool used by this script is untrusted or missing. Every probe is reported as skipped, without
# starting a process.
gn_refuse() {
    gn_i=0
    while [ $((gn_i += 1)) -le "$gn_probes" ]; do
        "gn_q$gn_i"
        echo "$gn_n S $gn_w $gn_id $1 - 0$NL$2$NL$gn_n E $gn_w $gn_id"
    done
    echo "$gn_n W $gn_w"
}

# Skips probes of this wave that use a path that an unprivileged account can change. gn_places has words "PATTERN:,I,J,"
# with the probe numbers, gn_directories their ancestor directories, both relative to /.
gn_gate() {
    gn_off=$gn_nl
    [ "$gn_uid" = 0 ] && cd "$ROOT/" || return
    gn_executables
    # shellcheck disable=SC2086 # one word a place
    gt_learn . proc sys sys/fs sys/fs/cgroup $gn_directories $gp_above
    set -f
    # shellcheck disable=SC2086
    set -- $gn_places
    set +f
    gn_z=
    for gn_x; do gn_z="$gn_z ${gn_x%:*}"; done
    # shellcheck disable=SC2086 # patterns
    gn_learn $gn_z
    for gn_x; do
        for gn_f in ${gn_x%:*}; do
            [ -f "$gn_f" ] || continue
            gt_trusted "/$gn_f" || {
                gn_off="$gn_off${gn_x##*:} $gt_why$gn_nl"
                break
            }
        done
    done
    cd /
}

gn_wave() {
    PACE=$((gn_busy < gn_most ? gn_busy : gn_most))
    # At least three: two hung jobs must not block the rest.
    gn_w=$((gn_w + 1)) gn_par=$(($1 <= 3 ? $1 : $1 / PACE > 3 ? $1 / PACE : 3)) gn_total=$(($2 * PACE))
    shift 2
    [ -z "$gn_unsafe" ] || {
        gn_refuse changeable "$gn_unsafe"
        return
    }
    # The secret filter needs it, and nothing leaves the node unfiltered.
    have awk || {
        gn_refuse missing awk
        return
    }
    gn_gate
    : | {
        exec 7<>/proc/self/fd/0
        : | {
            exec 8<>/proc/self/fd/0 9>&1 2>/dev/null </dev/null
            gn_main "$@"
        }
    }
    echo "$gn_n W $gn_w"
}

# Measures load before any probe runs. gn_busy is 1 below two tasks per CPU, 2 below four, 3 below eight, else 4.
# The load average includes tasks in disk wait, which use no CPU, so the currently runnable tasks must confirm it.
gn_pace() {
    gn_busy=1 gn_a= gn_c=
    set -- "$ROOT"/sys/devices/system/cpu/cpu[0-9]*
    [ -e "$1" ] && read -r gn_a gn_b gn_b gn_c gn_b 2>/dev/null <"$ROOT/proc/loadavg" || return
    gn_a=${gn_a%.*} gn_c=${gn_c%/*}
    number gn_a gn_c
    gn_a=$(((gn_a < 2 * gn_c ? gn_a : 2 * gn_c) / $#))
    gn_busy=$((gn_a < 2 ? 1 : gn_a < 4 ? 2 : gn_a < 8 ? 3 : 4))
}

gn_hello() {
    echo "$gn_n H $gn_w"
    gn_x=
    [ -n "$gn_unsafe" ] || gn_x=$(date +%s.%N 2>/dev/null)
    gn_now
    echo "clock=$gn_x"
    # Boot time by the node clock, in hundredths of a second. busybox may not support %N.
    gn_a=${gn_x%.*} gn_b=${gn_x#*.}00
    gn_b=1${gn_b%"${gn_b#??}"}
    number gn_a gn_b
    gn_epoch=$((gn_a * 100 + gn_b % 100 - gn_t))
    echo "uid=$gn_uid"
    if [ "$gn_uid" = 0 ]; then echo user=root; else echo "user=$(id -un 2>/dev/null)"; fi
    echo "pace=$gn_busy"
    gn_x=
    read -r gn_x 2>/dev/null <"$ROOT/proc/sys/kernel/hostname"
    echo "host=$gn_x"
    # Containers share the kernel's boot_id, but not the start of their first process: field 22 of proc_pid_stat(5).
    gn_a= gn_b=
    read -r gn_a 2>/dev/null <"$ROOT/proc/sys/kernel/random/boot_id"
    read -r gn_b 2>/dev/null <"$ROOT/proc/1/stat"
    # shellcheck disable=SC2086 # the fields after the name
    set -- ${gn_b##*) }
    [ -z "$gn_a" ] || [ -z "$gn_b" ] || echo "boot=$gn_a.${20}"
    echo "sudoer=${SUDO_USER-}"
    if have sudo; then echo sudo=present; else echo sudo=absent; fi
    echo "distribution=$gn_kind"
    echo "shell=${BASH_VERSION:+bash}"
    echo "$gn_n E $gn_w hello"
}

# Heartbeats: on a starved node, each step up to the hello can take many seconds.
echo "$gn_n B"
gn_began=0 gn_t=0
IFS=. read -r gn_began gn_b 2>/dev/null </proc/uptime
gn_nl=$NL
gn_uid=$(
    [ -n "$ROOT" ] || PATH=/usr/bin:/bin:$PATH
    exec id -u 2>/dev/null
)
gt_me=$gn_uid gn_unsafe= gn_unusable=
if [ "$gn_uid" = 0 ] && [ -z "$ROOT" ]; then
    # sudo may keep the caller's home directory, from which curl, docker and kubectl load settings and plugins.
    export HOME=/root
    gx_bundled=$gp_path_programs
    gx_init awk cat date grep gzip head ionice ls readlink renice sed setpriv sleep tail wc || gn_unsafe=$gt_why
    [ ! -e "$gx_box/withheld/crictl" ] || gn_unusable=crictl
fi
gn_strict=$gt_good gt_root=$ROOT gt_daemons=1
[ -n "$gn_unsafe" ] || gn_ask_systemd
gn_ask_settings
echo "$gn_n B"
gn_pace
# A CPU quota or a low priority does not show in the load, but in the time that this script has taken so far.
IFS=. read -r gn_t gn_b 2>/dev/null </proc/uptime
gn_a=$((1 + (gn_t - gn_began) / 4))
gn_busy=$((gn_a <= gn_busy ? gn_busy : gn_a < 4 ? gn_a : 4))
# Under CPU contention, nice 10 leaves a process 1% of a CPU: its own timeouts would cause false positives.
[ -z "$gn_unsafe" ] && have renice && renice -n $((gn_busy > 1 ? 5 : 10)) -p $$ >/dev/null 2>&1
# The lowest best-effort priority: the idle class would starve on a node with disk problems.
[ -z "$gn_unsafe" ] && have ionice && ionice -c 2 -n 7 -p $$ >/dev/null 2>&1
gn_hello
