# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC2154 # the caller sets these
#
# For one rule: `program`, `table`, `chain`, and `line` as `-S` prints it.

rules() { "$program" -w -t "$table" "$@"; }

is_there_once() {
    [ "$(rules -S "$chain" | grep -cxF -- "$line")" = 1 ] || {
        echo "$program -t $table -S $chain does not print exactly this rule once"
        return 1
    }
}

position_now() { rules -S "$chain" | grep '^-A' | grep -nxF -m 1 -- "$line" | cut -d : -f 1; }

# NAT must follow the rules of kube-proxy, and an exception must not pass over a policy or over another drop. So a rule
# goes last, or just before the last rule that drops if only that one can be in its way.
position_for_new() {
    rules -S "$chain" | awk -v table="$table" '
        $1 == "-P" { closed = $3 == "DROP" }
        $1 == "-A" { n++ }
        table == "filter" && / -j (DROP|REJECT)/ { last = n; policy = 0; partial = $3 != "-j" }
        / -[jg] / && !/ -[jg] (ACCEPT|DROP|REJECT|RETURN|N?F?LOG|DOCKER|FLANNEL|ufw-)/ &&
            !/ -[jg] KUBE-(FORWARD|FIREWALL|PROXY|NODE|SERV|EXT)/ { policy = 1 }
        END {
            if (!last || (closed && partial)) print "position=last"
            else if (!policy) print "position=" last
            else { print "a chain that may enforce policies follows the rule that drops"; exit 1 }
        }'
}
