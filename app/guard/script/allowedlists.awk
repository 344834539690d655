# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Applies allowlist.txt to env, command and args, in block or flow style. Mirrors allowedlists.cpp.
#
# A name can follow its value and a command its args, so adjacent lists are buffered as pieces: the text, its replacement, and the
# group that decides between the two. Group 0 is the binary; each env entry is a group of its own.

function piece(x, other, group) {
    original[++pieces] = x
    replaced[pieces] = other
    groupOf[pieces] = group
}

# Moves the first n bytes of the unread line to the buffer unchanged.
function copy(n, x) {
    x = substr(unread, 1, n)
    unread = substr(unread, n + 1)
    piece(x, x, 0)
    return x
}

function flushPieces(i) {
    for (i = 1; i <= pieces; i++) print_(sends[groupOf[i]] ? original[i] : replaced[i])
    pieces = 0
}

function endList() {
    flushPieces()
    listKey = ""
}

function endListAt(s, n) {
    n = lead(s)
    if (s ~ /^[ \t]*(#|$)/ || nesting && (!inBlock || s ~ /^[ \t]*[]["\047{}]/)) return
    if (inBlock && n < keyColumn || n <= keyColumn && s !~ /^[ \t]*(-([ \t]|$)|[[]([ \t]|$|["{])|["\047]?(command|args)["\047]?[ \t]*:)/) endList()
}

function startList(x) {
    listKey = x ~ /command/ ? "command" : x ~ /args/ ? "args" : "env"
    wantsProgram = listKey == "command" || !hasCommand
    if (listKey == "command") { hasCommand = 1; sends[0] = 0 }
    nesting = inScalar = closed = hasItems = hasReference = 0
    field = lastArgument = listQuote = ""
    ownerColumn = keyColumn
    sends[++entry] = 0
}

# Skips to the next list of the line s. Returns 0 if there is none.
function findList(s) {
    if (length(s) - length(unread) <= lead(s) && s ~ /^[ \t]*(- +)*["\047]?(@LIST_KEYS@)["\047]?[ \t]*(:[ \t]*([[|>&!#]|$|["\047]?[A-Za-z0-9_]+=)|= *[[])|^[ -]+(command|args): |^[ \t]*"?env"?: *[{]/) {
        if (column(s) != keyColumn) hasCommand = sends[0] = 0
        keyColumn = column(s)
        inBlock = s !~ /^[ \t]*"/
    } else if (match(unread, /[{,][ \t]*["\047]?((@LIST_KEYS@)["\047]?[ \t]*:[ \t]*([[]|$)|env"?: *[{])/)) {
        copy(RSTART)
        keyColumn = 1000
        inBlock = hasCommand = sends[0] = 0
    } else return 0
    match(unread, /[:=]/)
    startList(copy(RSTART))
    return 1
}

# Buffers the next n bytes as a value. more: it continues the value of the line above.
function listValue(n, more, x, other) {
    x = substr(unread, 1, n)
    unread = substr(unread, n + 1)
    other = x == "" ? "" : nesting && listQuote == "" && x ~ /^[0-9]+$/ ? "\"withheld\"" : "withheld"
    if (listKey == "env") {
        if (!more && field == "name") sends[entry] = isRead(x)
        if (!more && ((field == "name" || hasReference && field ~ /^(@REFERENCES@)$/) && x !~ /=/ || x ~ /^(null|true|false)$/ || isRead(field == "" ? substr(x, 1, index(x, "=") - 1) : field))) other = x
        piece(x, other, entry)
        return
    }
    if (!more && other == "withheld") other = argument(x)
    if (!more && wantsProgram && x !~ /^-/) {
        sends[0] = isKnownProgram(x)
        if (listKey == "command" && isProgramName(x)) other = x
    }
    if (listKey == "args" || x !~ /^-/) wantsProgram = 0
    piece(x, other, 0)
}

function quotedListValue(more) {
    if (listQuote == "\"") match(unread, /^([^"\\]|\\.)*\\?/)
    else match(unread, /^([^\047]|\047\047)*/)
    listValue(RLENGTH, more)
    if (copy(1) != "") listQuote = ""
}

# Reads one token, which starts in column n.
function listToken(n, c) {
    c = substr(unread, 1, 1)
    if (match(unread, /^[ \t,]+/)) copy(RLENGTH)
    else if (c == "#") { piece(unread, "# withheld", listKey == "env" ? -1 : 0); unread = "" }
    else if (!nesting && (closed || n == keyColumn) && match(unread, /^["\047]?(@LIST_KEYS@)["\047]?[ \t]*:/)) startList(copy(RLENGTH))
    else if (closed || !nesting && index("]}", c)) endList()
    else if (index("]}", c)) { copy(1); closed = !--nesting && !hasItems }
    else if (index("[{", c) || unread ~ /^-([ \t]|$)/) {
        if (copy(1) != "-") nesting++
        else if (!nesting) hasItems = 1
        ownerColumn = n
        field = ""
        sends[++entry] = 0
    } else if ((listKey == "env" || listKey == "args" && !nesting && !hasItems) && match(unread, /^(["\047][A-Za-z0-9_.-]+["\047][ \t]*:|[A-Za-z0-9_.-]+[ \t]*:([ \t]|$))/)) {
        listKey = "env"
        field = copy(RLENGTH)
        gsub(/["\047: \t]/, "", field)
        if (field ~ /Ref$/) hasReference = 1
        ownerColumn = n
    } else if (match(unread, /^([|>][-+0-9]*|[&*][a-z_-]+|!![a-z]+)([ \t]|$)/)) { copy(RLENGTH); inScalar = index("|>", c) }
    else if (index("\"\047", c)) { listQuote = copy(1); quotedListValue(0) }
    else {
        inScalar = !nesting
        listValue((nesting ? match(unread, /[ \t]*([],}]|$)/) : match(unread, /[ \t]+(#|$)/)) ? RSTART - 1 : length(unread), 0)
    }
}

function listLine(s, cr, tokens) {
    if (listKey == "" && (hasCommand || sends[0]) && lead(s) < keyColumn) hasCommand = sends[0] = 0
    if (listKey == "" && s !~ /@LIST_HINTS@/) { emit(s cr); return }
    piece(lineBreak, lineBreak, 0)
    lineBreak = "\n"
    unread = s
    if (listKey != "" && s !~ /^[ \t]*$/) {
        if (length(copy(lead(s))) <= ownerColumn) inScalar = 0
        if (listQuote != "") quotedListValue(1)
        else if (inScalar && unread !~ /^#/) listValue(length(unread), 1)
    }
    while (unread != "" && (listKey != "" || findList(s))) {
        if (++tokens > 5000) { unread = "withheld"; break }
        if (unread != "") listToken(length(s) - length(unread))
    }
    piece(unread cr, unread cr, 0)
    # A list in a log message ends with its line, so a truncated one cannot hide the rest of the log.
    if (listKey == "" || s ~ /^[0-9A-Z]/) endList()
    else if (pieces > 20000) flushPieces()
}
