# each FORMAT PATH...: prints the first 500 objects at each of these API paths in that format, and declares
# each list that has more. A path with its own limit is a sample. Without a cache, getting a kind by
# name first runs API discovery, about 40 requests; --raw makes one, and --local formats without a server.
# Kinds with few objects can be given as one comma-separated list instead of a path, and are read in full.
# The caller defines q: the client with its options, which replaces the calling subshell.
each() {
  format=$1
  shift
  objects=
  for path; do
    resource=${path##*/}
    resource=${resource%%[.,?]*}
    case $path in
    *,*) set -- -A -o json "$path" ;;
    *limit=*) set -- --raw "$path" ;;
    *) set -- --raw "$path?limit=500" ;;
    esac
    page=$(q get "$@") || incomplete failed "$resource" || return
    objects=$objects$page$NL
    case $path in *,* | *limit=*) continue ;; esac
    # The metadata of the list precedes its items, whose labels can have any key.
    case ${page%%\"items\"*} in *'"continue"'*) incomplete limit "$resource" ;; esac
  done
  # Skip formatting an empty list: the client takes 0.1 s to start.
  case $objects in *'"uid"'*) ;; *) return 0 ;; esac
  printf '%s\n' "$objects" | q annotate --local -f - --overwrite shown=yes -o "$format" || incomplete failed kubectl
}
# existing_namespaces NAME...: prints those that exist.
existing_namespaces() {
  page=$(q get --raw /api/v1/namespaces) || incomplete failed namespaces || return
  for space; do
    case $page in *"\"name\":\"$space\""*) echo "$space" ;; esac
  done
}
