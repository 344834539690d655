# flag_paths MANIFEST...: prints "COMPONENT FLAG PLACE PATH" for each flag of a static pod that has a path. If PLACE is
# "host", PATH is where the node has it. Otherwise PATH is that in the container, in a "volume" of another type or in
# the "image".
flag_paths() {
  [ $# -gt 0 ] || return 0
  awk 'function flush(   i, j, best, to, rest) {
      for (i = 1; i <= flags; i++) {
        best = 0
        for (j = 1; j <= items; j++) {
          to = field[j, "mountPath"]
          if (to !~ /^\// || owner[j] != user[i]) continue
          sub(/\/+$/, "", to)
          if (index(path[i] "/", to "/") == 1 && (!best || length(path[i]) - length(to) < length(rest))) {
            best = j
            rest = substr(path[i], length(to) + 1)
          }
        }
        to = best && field[best, "subPathExpr"] == "" ? source[field[best, "name"]] : ""
        if (to !~ /^\//) { print c, flag[i], (best ? "volume" : "image"), path[i]; continue }
        if (field[best, "subPath"] != "") to = to "/" field[best, "subPath"]
        to = to rest
        gsub(/\/\/+/, "/", to)
        print c, flag[i], "host", to
      }
      flags = items = container = 0; list = group = ""
      split("", field); split("", source)
    }
    function begin() { owner[++items] = list == "volumeMounts" ? container : -1 }
    function read(text,   key, value) {
      while (match(text, /[{}]|[A-Za-z]+:( +[^][,{}]*|$)?/)) {
        key = value = substr(text, RSTART, RLENGTH)
        text = substr(text, RSTART + RLENGTH)
        if (key == "{") { if (!depth++ && isFlow) begin(); continue }
        if (key == "}") { depth--; continue }
        sub(/:.*/, "", key); sub(/^[^:]*: */, "", value); sub(/ +$/, "", value)
        if (!((items, key) in field)) field[items, key] = value
        if (list == "volumes" && ((items, "hostPath") in field) && ((items, "path") in field) &&
          ((items, "name") in field)) source[field[items, "name"]] = field[items, "path"]
      }
    }
    FNR == 1 { flush(); c = FILENAME; sub(/.*\//, "", c); sub(/[.]yaml$/, "", c) }
    { gsub(/["\047\r]/, ""); sub(/(^|[ \t])#.*/, ""); sub(/[ \t]+$/, "") }
    $0 == "" { next }
    { match($0, /^ */); indent = RLENGTH; isItem = /^ *-( |$)/ }
    { match($0, /^ *(- +)?/); column = RLENGTH; text = substr($0, column + 1) }
    list != "" && (indent < listAt || (indent == listAt && !isItem)) { list = "" }
    list != "" {
      if (isItem && !isFlow && (itemAt < 0 || indent == itemAt)) { itemAt = indent; begin() }
      read(text)
      next
    }
    group != "" && isItem && (groupAt < 0 || indent == groupAt) { groupAt = indent; container++ }
    text ~ /^(containers|initContainers):/ { group = text; groupAt = -1 }
    text ~ /^(volumeMounts|volumes):/ {
      list = text; sub(/:.*/, "", list); sub(/^[^:]*:/, "", text)
      listAt = column; itemAt = -1; depth = 0; isFlow = text ~ /\[/
      read(text)
    }
    isItem && text ~ /^--[a-z0-9-]+=\// && text !~ /\$\(/ {
      flag[++flags] = substr(text, 1, index(text, "=") - 1); user[flags] = container
      path[flags] = substr(text, index(text, "=") + 1); sub(/,.*/, "", path[flags])
    }
    END { flush() }' "$@" 2>/dev/null
}

# path_on_node FLAG: if the rows in FLAG_PATHS put the path of the flag on the node, sets FOUND to it.
path_on_node() {
  case $FLAG_PATHS in *" $1 host "*) ;; *) return 1 ;; esac
  FOUND=${FLAG_PATHS#*" $1 host "}
  FOUND=${FOUND%%"$NL"*}
}

# file_state FLAG PLACE PATH: sets STATE for a file that a component reads, and fails for other flags. A file that is
# not mounted, and that the node lacks too, is "unmounted": only the image can have it.
# shellcheck disable=SC2034 # the caller reads STATE
file_state() {
  case $1 in *log-file) return 1 ;; *file | *config | *-certificate | *-key) ;; *) return 1 ;; esac
  if [ "$2" = volume ]; then
    STATE=unknown
  elif [ -e "$ROOT$3" ]; then
    STATE=present
  elif [ "$2" = image ]; then
    STATE=unmounted
  elif [ -h "$ROOT$3" ] || { [ -d "$ROOT${3%/*}" ] && [ ! -x "$ROOT${3%/*}" ]; }; then
    # A link leads elsewhere in the container.
    STATE=unknown
  else
    STATE=absent
  fi
}
