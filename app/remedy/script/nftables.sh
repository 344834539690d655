# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154 # the caller sets these
#
# For one rule: `family`, `table`, `chain`, and `rule` without its counter and its comment.

# Prints the handle, the index and the text of each such rule.
rules_like() {
    nft -s -a list chain "$family" "$table" "$chain" | wanted=$rule awk '
        $1 != "table" && $1 != "chain" && $(NF - 1) == "handle" {
            handle = $NF; sub(/ # handle .*/, ""); $1 = $1
            bare = $0; sub(/counter /, "", bare); sub(/ comment ".*"$/, "", bare)
            if (bare == ENVIRON["wanted"]) print handle, n + 0, $0
            n++
        }'
}

is_there_once() {
    [ "$(rules_like | wc -l)" = 1 ] || {
        echo "nft list chain $family $table $chain does not print exactly this rule once"
        return 1
    }
}

# Keeps the rule and its place in file $1.
delete_rule() {
    rules_like >"$1" && read -r handle _ <"$1" && nft delete rule "$family" "$table" "$chain" handle "$handle"
}

restore_rule() {
    [ -s "$1" ] && [ -z "$(rules_like)" ] || return 0
    read -r _ index text <"$1"
    nft insert rule "$family" "$table" "$chain" index "$index" "$text" 2>/dev/null ||
        nft add rule "$family" "$table" "$chain" "$text"
}

# Keeps its handle in file $1.
add_rule() { nft -e -a add rule "$family" "$table" "$chain" "$rule" >"$1"; }

take_back_rule() {
    handle=$(sed -n 's/.* # handle \([0-9]*\)$/\1/p' "$1" 2>/dev/null | head -n 1)
    [ -n "$handle" ] && nft -a list chain "$family" "$table" "$chain" | grep -q " # handle $handle\$" || return 0
    nft delete rule "$family" "$table" "$chain" handle "$handle"
}
