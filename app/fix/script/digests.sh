# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Identifies path states and processes. Used by both the calling shell and the one that survives a disconnect.

# The hash of stdin, and the first line of a file, using as few processes as possible.
gr_hash() {
    sha256sum | {
        read -r gr_x gr_y
        echo "$gr_x"
    }
}

gr_first() {
    read -r gr_x 2>/dev/null <"$1" && echo "$gr_x"
}

# Contents, mode and owner in one word; "absent" if missing.
gr_digest() {
    if [ -h "$1" ]; then
        echo "link:$(readlink "$1")"
    elif [ -f "$1" ]; then
        set -- "$1" "$(gr_hash <"$1")"
        echo "$2:$(stat -c %a:%u:%g "$1")"
    elif [ -d "$1" ]; then
        echo "folder:$(gr_list "$1" | gr_hash)"
    elif [ -e "$1" ]; then
        echo other
    else
        echo absent
    fi
}

gr_list() {
    (
        cd "$1" || exit
        find . -type f -exec sha256sum {} + | sort
        find . -exec stat -c '%F %a %u %g %n' {} + | sort
    )
}

# Identifies process $1 by start time and boot, to guard against PID reuse.
gr_me() {
    read -r gr_x 2>/dev/null <"/proc/$1/stat" || return 1
    # shellcheck disable=SC2086 # the fields after the name, which may hold anything
    set -- "$1" ${gr_x##*) }
    read -r gr_x </proc/sys/kernel/random/boot_id
    echo "$1 ${21} $gr_x"
}

# Is the process recorded in file $1 alive?
gr_lives() {
    read -r gr_x 2>/dev/null <"$1" && [ "$(gr_me "${gr_x%% *}")" = "$gr_x" ]
}
