# shellcheck shell=bash
# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Sourced by the package tests: a work directory, a display, an sshd, and result counters.
work=$(mktemp -d)
passed=0 failed=0 started=()
trap 'kill "${started[@]}" 2>/dev/null; wait; rm -rf --one-file-system "$work"' EXIT

# check WHAT COMMAND...
check() {
    local what=$1
    shift
    if "$@" >"$work/output" 2>&1; then
        passed=$((passed + 1)) && echo "ok     $what"
    else
        failed=$((failed + 1)) && echo "FAILED $what" && tail -n 15 "$work/output"
    fi
}
summary() {
    echo "$passed passed, $failed failed"
    [ "$failed" = 0 ]
}

# output_contains WORDS COMMAND...
output_contains() {
    local words=$1 printed
    shift
    printed=$("$@" 2>&1 </dev/null)
    echo "$printed"
    [[ $printed == *"$words"* ]]
}

at_most_60_mb() { [ "$(stat -c %s "$1")" -le 60000000 ]; }

start_display() {
    # Otherwise it resets after each call of xdotool, and refuses a program that connects just then.
    Xvfb -noreset -displayfd 3 -screen 0 1400x900x24 3>"$work/display" 2>/dev/null &
    started+=($!)
    until [ -s "$work/display" ]; do sleep 0.1; done
    DISPLAY=:$(cat "$work/display")
    export DISPLAY
}

# Sets port; the key is $work/key, and $work/known_hosts has the host key.
start_sshd() {
    ssh-keygen -q -t ed25519 -N '' -f "$work/key" && ssh-keygen -q -t ed25519 -N '' -f "$work/host"
    port=$(python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])')
    echo "[127.0.0.1]:$port,[localhost]:$port $(cat "$work/host.pub")" >"$work/known_hosts"
    mkdir -p /run/sshd
    /usr/sbin/sshd -D -e -f /dev/null -h "$work/host" -o "ListenAddress=127.0.0.1:$port" -o PidFile=none \
        -o StrictModes=no -o "AuthorizedKeysFile=$work/key.pub" 2>"$work/sshd.log" &
    started+=($!)
    until grep -qs listening "$work/sshd.log"; do sleep 0.1; done
}

# within ROOT COMMAND...: execs the command in that chroot, with $work as the home directory.
within() {
    # shellcheck disable=SC2016
    exec unshare -m sh -c 'root=$1 work=$2; shift 2; mkdir -p "$root/proc" "$root/dev" "$root/tmp" "$root/home"
        mount -t proc proc "$root/proc" && mount --rbind /dev "$root/dev" && mount --bind "$work" "$root/home" &&
        exec env -i HOME=/home PATH=/usr/sbin:/usr/bin:/sbin:/bin DISPLAY="$DISPLAY" chroot "$root" "$@"' sh "$1" \
        "$work" "${@:2}"
}

# paints COMMAND...: waits until the window has content. Writes the milliseconds, including polling, to $work/ms.
paints() {
    local begin=${EPOCHREALTIME/./} shown=1 program
    rm -f "$work/ms"
    "$@" >/dev/null &
    program=$!
    while kill -0 $program 2>/dev/null && ((${EPOCHREALTIME/./} - begin < 60000000)); do
        if window=$(xdotool search --onlyvisible --class gordian | head -n 1) && [ -n "$window" ]; then
            ms=$(((${EPOCHREALTIME/./} - begin) / 1000))
            [ "$(import -silent -window "$window" -crop 300x300+0+0 -format %k info:)" -gt 8 ] && shown=0 && break
        fi
        sleep 0.02
    done
    pkill -P $program
    kill $program
    wait $program
    [ $shown = 0 ] && echo "$ms" >"$work/ms"
}
