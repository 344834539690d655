{use:tool-scope}
{use:tool-settings}
require_scope read "${TOOL_PATH:?}"
# The secret filter needs a key or a known format, which a file with a bare value lacks.
case $(printf %s "$real" | tr '[:upper:]' '[:lower:]') in
*secret* | *passw* | *token* | *credentials*) refuse 'Refused: the name suggests that the file holds secrets.' ;;
*.yaml | *.yml | *.json | *.toml | *.conf | *.conflist | *.cfg | *.env | *.service | *.socket | *.timer | \
  *.mount | *.slice | *.network) ;;
*/kubelet | */hosts | */hostname | */fstab | *_manager_state) ;;
*) refuse 'Refused: not a configuration file.' ;;
esac
[ -f "$ROOT$real" ] && [ -r "$ROOT$real" ] || refuse 'The file does not exist or is not readable.'
ls -l -- "$ROOT$real"
show_settings
