{use:tool-scope}
require_scope list "${TOOL_PATH:?}"
ls -laq -- "$ROOT$real" || exit
lsattr -a -- "$ROOT$real" 2>/dev/null | awk '$1 ~ /[ia]/ { print "immutable or append-only:", $2 }'
