# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Secrets without a name of their own, which stand where something else said that they would: below the command that prints
# them, in files that hold nothing else. The same steps as in secretoutput.cpp.
#
# printing: on how many more lines a command may print its secret, behind `prompt` if a person typed it.

# Notes what is typed or traced in a line, or told of by strace and ansible. Returns the line without what is told there.
function typed(s, low, told_) {
    # No command is longer than that.
    low = substr(low, 1, 2000)
    if (low ~ /open(at)?[(].*(@PLACES@)[^\057"]*", o_rd/) { printing = 4; prompt = ""; return s }
    told_ = index(low, "\"cmd\": ")
    if (!told_ && low !~ /^(@PROMPT@|@PROGRAMS@ )/ || low !~ /@PRINTS@/ || low ~ /@UNPRINTED@/) return s
    if (told_ && index(s, "\"stdout")) {
        R = s
        while (hide(match(R, /"stdout(_lines)?": [[]?"/), "[^ \"\\\\]+", "(\\\\n)?\"")) ;
        return R
    }
    printing = told_ ? 20 : 4
    prompt = match(s, /^@PROMPT@/) ? substr(s, 1, RLENGTH) : ""
    return s
}

# A line after that.
function printed(s, n, x, e) {
    # The secret had no end of line: the next prompt follows at once.
    n = length(prompt) > 4 ? index(s, prompt) : 0
    if (n > 1) { printing = 0; return "withheld" substr(s, n) }
    if (match(s, /read[(][0-9]+, "[^"]+/)) {
        n = RSTART + RLENGTH
        match(s, /read[(][0-9]+, "/)
        return substr(s, 1, RSTART + RLENGTH - 1) "withheld" substr(s, n)
    }
    match(s, /^[ \t]*([0-9]+  |"stdout": )?/)
    n = RLENGTH
    x = substr(s, n + 1)
    e = sub(/,$/, "", x) ? "," : ""
    if (x == "") return s
    printing--
    if (x ~ /[ \t]/) { if (s ~ /^@PROMPT@/) printing = 0; return s }
    if (plain(x, "secret") || !odd(unquoted(x)) && (prompt == "" || x !~ /^[^ ]*[A-Za-z0-9+\057=!?*]$/ || length(x) < 4 || prose(x))) return s
    return substr(s, 1, n) masked(x, "") e
}

# Files that are to be written, by their `path` and `content`, which stand in one column: fileAt, or -1. placed: the path is a
# secret's. Returns 1 where the path is still to come, and sets shown.
function written(s, n, x, k, q) {
    shown = s
    n = column(s)
    x = substr(s, n + 1)
    if (answered) answered = 0
    else if (n > lead(s) || n < fileAt) fileAt = -1
    if (match(x, /^["\047]?path["\047]?[ \t]*:/)) {
        fileAt = n
        placed = isPlace(x)
        return 0
    }
    if (fileAt != n) { waitsAt = n; return n > 0 }
    if (!placed) return 0
    match(x, /^["\047]?contents?["\047]?[ \t]*:[ \t]*/)
    k = n + RLENGTH
    q = x ~ /^"/
    x = substr(s, k + 1)
    n = value(x, "content", q ? "\":" : ":", substr(s, 1, n), 1, q)
    shown = substr(s, 1, k) shown substr(x, n + 1)
    return 0
}

function isPlace(s) { return tolower(substr(s, 1, 1000)) ~ /(@PLACES@)[^\057]*$/ }

# A line after such content: is the path known now? last: nothing more is waited for.
function pathIsKnown(s, last, n, x) {
    n = column(s)
    x = substr(s, n + 1)
    placed = 0
    if (n == waitsAt && n == lead(s) && x ~ /^["\047]?path["\047]?[ \t]*:/) placed = isPlace(x)
    else if (!last && (x == "" || n > waitsAt || n == waitsAt && n == lead(s))) return 0
    fileAt = waitsAt
    answered = 1
    return 1
}

# A line of a static file: token,user,uid,"groups"
function listed(s, n, x) {
    if (!match(s, /^[^ ,"\047{}()=[]+=*,/)) return s
    n = RLENGTH - 1
    x = substr(s, n + 1)
    s = substr(s, 1, n)
    if (x ~ /^,[^ ,]+,[^ ,]*,("[^"]*"|[a-z0-9]+:[a-z0-9:-]+)$/) return (prose(s) ? s : "withheld") x
    if (!odd(s)) return s x
    if (x ~ /^,[a-z][^ ,]*,([0-9]+|u[a-z0-9-]*)$/) return "withheld" x
    # Names of hosts and IDs of containers stand in such lists, too.
    return (x ~ /^,[a-z][^ ,=:]*,[^ ,=:]+(,[^ ,=:]*)?$/ && n > 7 && n != 12 && n != 64 && s !~ /:/ && (n == 36 || s !~ /^[a-z][a-z0-9]*([-.][a-z0-9]+)+$/) ? "withheld" : s) x
}
