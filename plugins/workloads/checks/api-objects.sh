[ -r "$ROOT{path.admin-kubeconfig}" ] || [ -r "$ROOT{path.super-admin-kubeconfig}" ] || na no-admin-kubeconfig
k={path.admin-kubeconfig}
# Invalid cache directory, so nothing is written.
get() { kubectl --kubeconfig "$k" --cache-dir=/dev/null --request-timeout=10s get "$@"; }
# super-admin.conf bypasses RBAC, so it still works when the binding of admin.conf is the fault.
if [ -r "$ROOT{path.super-admin-kubeconfig}" ] && ! get --raw '/api/v1/nodes?limit=1' >/dev/null 2>&1; then
  k={path.super-admin-kubeconfig}
fi
# Copies the allowed fields of each object in one page to a line of its own, so that nothing else leaves the node. It
# reads the JSON from one quotation mark to the next. Its input begins with a section mark, and its standard error tells
# how the page ends. Messages, and the lists and maps in metadata, spec and status, are printed before their object, as
# numbered parts. Replicas share most of these, which halves the work of the secret filter. A mark after a message keeps
# the filter from withholding the next lines.
allowed_fields() {
  awk -v kind="$1" -v fields="$2" '
  # How a text without strings changes the depth of brackets, and the lowest depth within it.
  function measure(text,   i, c, sum, least) {
    for (i = 1; i <= length(text); i++) {
      c = substr(text, i, 1)
      sum += (c == "{" || c == "[") - (c == "}" || c == "]")
      if (sum < least) least = sum
    }
    change[text] = sum + 0; lowest[text] = least + 0
  }
  function part(name, value, after,   line) {
    if (!((line = "\"" name "\":" value) in number)) printf "{\"part\":%d,%s}\n%s", number[line] = ++parts, line, after
    return "{\"part\":" number[line] "}"
  }
  function punctuation(text,   i, c) {
    for (i = 1; i <= length(text); i++) {
      c = substr(text, i, 1)
      if (inValue && (level || (c != "," && c != "}"))) {
        level += (c == "{" || c == "[") - (c == "}" || c == "]")
        if (isKept && c > " ") out = out c
        continue
      }
      inValue = 0
      if (c == "{" || c == "[") {
        if (depth == 4) { outer = out; member = lastKey }
        if (depth == 2 || (depth == 4 && !isList[4])) out = ""
        parent[++depth] = path; isList[depth] = c == "["; comma[depth] = ""; isKey = c == "{"; out = out c
      } else if (c == "}" || c == "]") {
        out = out c; path = parent[depth--]; isKey = 0
        if (depth == 4 && !isList[4]) out = outer part(member, out)
        if (depth == 2) print "{\"kind\":\"" kind "\"," substr(out, 2)
      } else if (c == ",") {
        isKey = !isList[depth]
        if (!isKey) out = out c
      } else if (c == "n") out = out "null"
    }
  }
  function key(name) {
    if (name in summary && (parent[depth] " " summary[name]) in allowed) name = summary[name]
    path = parent[depth] " " name; isKey = level = 0
    if (parent[depth] in anyKey) path = parent[depth] " *"
    isKept = path in allowed; inValue = !(path in nested || path in commands); lastKey = name
    if (isKept) { out = out comma[depth] "\"" name "\"" (inValue ? "" : ":"); comma[depth] = "," }
    if (path == " items") hasItems = 1
  }
  # Of a command, which can hold a password, only the Services that it waits for, unless a variable names them.
  function services(text,   names) {
    if (text !~ /until|while|wait/) return ""
    text = " " substr(text, 1, 4096); gsub(/[$}]|svc\.clusterset/, "X", text)
    while (match(text, /[^A-Za-z0-9_.-][a-z][a-z0-9-]*\.[a-z0-9-]+\.svc/)) {
      names = names " " substr(text, RSTART + 1, RLENGTH - 1); text = substr(text, RSTART + RLENGTH)
    }
    return substr(names, 2)
  }
  # Only the plugins that cannot take credentials keep their arguments. A line that has lost a word says so,
  # and is never restored from the case.
  function corefile(text,   count, line, word, words, i, j, nesting, plugin, isFirst, isShown,
                    indent, shown, lost, kept) {
    count = split(text, line, /\\n/)
    for (i = 1; i <= count; i++) {
      match(line[i], /^( |\\t)*/); indent = substr(line[i], 1, RLENGTH); gsub(/\\[tr]/, " ", line[i])
      sub(/#.*/, "", line[i]); lost = gsub(/\\+"|[^\/ ]*@/, "", line[i])
      words = split(line[i], word, " "); isFirst = 1; shown = ""
      for (j = 1; j <= words; j++) {
        if (word[j] ~ /^[{}]$/) { shown = shown " " word[j]; nesting += word[j] == "{" ? 1 : -1; isFirst = 1; continue }
        if (isFirst && nesting == 1) plugin = word[j]
        if (isFirst) isShown = nesting < 1 ? line[i] ~ / [{]( |$)/ || word[j] == "import" : \
          (plugin ~ /^(kubernetes|forward|hosts|template|rewrite|acl|bind|ready|health)$/ ||
           plugin ~ /^(cache|prometheus|reload|loadbalance|log|errors)$/) &&
          word[j] !~ /^(answer|additional|authority|endpoint)$/
        if (isShown || (isFirst && nesting == 1)) shown = shown " " word[j]; else lost = 1
        isFirst = 0
      }
      if (words && shown == "" && nesting > 1) shown = " withheld"
      if (words) kept = kept indent substr(shown, 2) (lost ? " # withheld" : "") "\\n"
    }
    return kept
  }
  function string(text) {
    if (!inValue) out = out "\"" (path in commands ? services(text) : "") "\""
    else if (path == " metadata continue") token = text
    else if (lastKey == "message") out = out part(lastKey, "\"" text "\"", mark)
    else out = out "\"" (lastKey == "Corefile" ? corefile(text) : text) "\""
  }
  BEGIN {
    summary["command"] = "waitsFor"; summary["args"] = "alsoWaitsFor"
    count = split("metadata { continue } items { " fields " }", word, " ")
    for (i = 1; i <= count; i++) {
      if (word[i] == "{") nested[prefix = last]
      else if (word[i] == "}") sub(/ [^ ]*$/, "", prefix)
      else allowed[last = prefix " " word[i]]
      if (word[i] == "*") anyKey[prefix]
      if (word[i] ~ /aitsFor$/) commands[last]
    }
    getline mark; mark = mark "\n"; RS = "\""
    while ((getline text) > 0) {
      if (!(text in change)) measure(text)
      if (inValue && level + lowest[text] > 0) { level += change[text]; if (isKept) out = out text }
      else punctuation(text)
      if ((getline text) <= 0) break
      while (index(text, "\\") && match(text, /\\+$/) && RLENGTH % 2 && (getline more) > 0)
        text = isKey || (isKept && (inValue || path in commands)) ? text "\"" more : more
      if (isKey) key(text); else if (isKept) string(text)
    }
    if (hasItems && !depth) print (token == "" ? "end" : "next " token) > "/dev/stderr"
  }'
}
page() {
  section
  get --raw "$1"
}
list() {
  token='' complete=false
  while ending=$({ page "$2&continue=$token" | allowed_fields "$1" "$3" >&9; } 2>&1); do
    # The messages of kubectl come first.
    token=${ending##*'
'}
    case $token in
    end) complete=true ;;
    'next '*[!A-Za-z0-9_-]*) ;;
    'next '?*) token=${token#next } && continue ;;
    esac
    break
  done
  $complete || printf '%s\n' "$ending" | awk '
    { print > "/dev/stderr" }
    /^(error: |Error from server|Unable to connect)/ { isError = 1; said = "" }
    !/^next / { said = (isError ? said : "") " " $0 }
    END { print "list failed:" substr(said, 1, 2000) }'
  echo "{\"kind\":\"$1List\",\"complete\":$complete}"
  $complete && return
  # A custom resource may not be installed.
  case $2 in
  /apis/*.k8s.io/*) ;;
  /apis/*.*/*) case $(get --raw "$2" 2>&1 >/dev/null) in *'(NotFound)'*) return ;; esac ;;
  esac
  # If not even the nodes can be listed, the other requests would only time out too.
  incomplete failed "$1" || [ "$1" != Node ] || exit 1
}
# The server formats this table, so it sends no data.
names() {
  complete=true
  table=$(get "$2" -A --no-headers) || complete=false
  printf '%s\n' "$table" | awk -v kind="$1" 'NF {
    printf "{\"kind\":\"%s\",\"metadata\":{\"name\":\"%s\",\"namespace\":\"%s\"}}\n", kind, $2, $1 }'
  echo "{\"kind\":\"$1List\",\"complete\":$complete}"
  $complete || incomplete failed "$1" || true
}
