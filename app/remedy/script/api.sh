# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh disable=SC1083,SC2086,SC2154 # the caller sets `object`, which is plain words
#
# For one whole API object.

api() { kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout=20s "$@"; }

# Without what the API server sets, in format $1. An object that does not exist is no input.
as_written() {
    text=$(cat) && [ -n "$text" ] || return 0
    printf '%s\n' "$text" | api patch --local -f - --type merge -o "$1" -p '{"status": null, "metadata":
        {"uid": null, "resourceVersion": null, "creationTimestamp": null, "generation": null}}'
}

current() { found=$(api get $object --ignore-not-found -o json) && printf %s "$found" | as_written "$1"; }

# Creates or replaces it with the input. The role of a binding cannot be changed in place.
put() {
    if [ -z "$(api get $object --ignore-not-found -o name)" ]; then
        api create -f - "$@"
    else
        case $object:$* in
        *rolebinding/*:) api replace --force -f - ;;
        *rolebinding/*) api create -f - --dry-run=client -o json ;;
        *) api replace -f - "$@" ;;
        esac
    fi
}

# The input is the result of a dry run.
show_becoming() {
    result=$(as_written yaml) && current yaml && echo '<becomes>' && printf '%s\n' "$result"
}

save() {
    api apply view-last-applied $object -o json >"$1.applied" 2>/dev/null
    current json >"$1.new" && mv "$1.new" "$1"
}

# Without the counters that controllers update after a change.
comparable() {
    current json | grep -Ev '"(deployment.kubernetes.io/revision|deprecated.daemonset.template.generation)":' |
        tr -d ' ,\n'
}

note_result() { comparable >"$1.result"; }

# With `keep`, an object that the change has created stays: by now it may hold data.
# kubectl rewrites the last applied configuration, which would break the next kubectl apply.
restore() {
    [ -e "$1" ] || return 0
    now=$(current json) || return
    [ "$now" != "$(cat "$1")" ] || return 0
    [ -s "$1" ] || [ -z "${2-}" ] || {
        echo "$object is kept, because deleting it can destroy data"
        return 0
    }
    if [ -e "$1.result" ] && [ "$(comparable)" != "$(cat "$1.result")" ]; then
        echo "$object was changed again since. Its earlier manifest is in $1"
        return 1
    fi
    [ -s "$1" ] || {
        api delete $object --ignore-not-found --timeout=40s
        return
    }
    put <"$1" && { [ ! -s "$1.applied" ] || api apply set-last-applied -f "$1.applied"; }
}

# The document of kind $1 and name $2, among those of the input.
document() {
    awk -v kind="$1" -v name="$2" '
        function flush() { if (isKind && isName) printf "%s", text; text = isKind = isName = "" }
        /^---/ { flush(); next }
        /^kind: / { isKind = tolower($2) == kind }
        /^  name: / && section == "metadata:" { isName = $2 == name }
        /^[a-z]/ { section = $1 }
        { text = text $0 "\n" }
        END { flush() }'
}
