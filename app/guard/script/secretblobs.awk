# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Encoded data cannot be checked for secrets, so it is dropped. Rules read certificates, so those are decoded. Mirrors
# secretblobs.cpp.

function decoded(x, i, bits, unit, c, out) {
    unit = 1
    for (i = 1; i <= length(x); i++) {
        bits = bits * 64 + index("BCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/", substr(x, i, 1))
        unit *= 64
        if (unit < 256) continue
        unit = unit / 256
        c = int(bits / unit)
        bits %= unit
        out = out sprintf("%c", c < 32 || c > 126 ? 32 : c)
    }
    return out
}

# How many characters at the start of the base64 text x encode only certificates.
function publicLength(x, n) {
    x = decoded(substr(x, 1, 65536))
    n = index(x, "PRIVATE KEY")
    if (n) x = substr(x, 1, n - 1)
    if (!match(x, /^.*-----END (CERTIFICATE|PUBLIC KEY)----- */) && !match(x, /^-----BEGIN [A-Z ]+-----[A-Za-z0-9+\057= ]*/)) return 0
    return int((RLENGTH * 4 + 2) / 3)
}

# Paths and identifiers use the same characters as base64, but few capitals. Digests are at most 128 hex digits long.
function isBlob(x, n) {
    n = length(x)
    if (x ~ /^[0-9a-fA-F]+$/) return n > 128 && x ~ /[0-9]/
    return x ~ /[0-9+]/ && x !~ /^\057(@ROOTS@)\057/ && gsub(/[A-Z]/, "", x) * 5 >= n && gsub(/[a-z]/, "", x) * 5 >= n
}

function blobs(s, out, x, n, least, count) {
    while (match(s, /@ENCODED@/)) {
        if (++count > 5000) return out "withheld"
        if (!least) least = tolower(s) ~ /@DIGESTS@/ ? 90 : 40
        out = out substr(s, 1, RSTART - 1)
        x = substr(s, RSTART, RLENGTH)
        s = substr(s, RSTART + RLENGTH)
        n = length(x) >= 40 && x ~ /^(@CERTIFICATES@)/ ? publicLength(x) : length(x) >= least && isBlob(x) ? 0 : length(x)
        if (n < length(x)) { x = substr(x, 1, n) (n ? "." : "") "withheld"; sub(/^=+/, "", s) }
        out = out x
    }
    return out s
}
