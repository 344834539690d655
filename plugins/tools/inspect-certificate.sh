{use:tool-scope}
require_scope certificate "${TOOL_PATH:?}"
certs "$ROOT$real" | openssl x509 -noout -text -certopt no_sigdump |
  awk '!/^ +([0-9a-f][0-9a-f]:?)+$/ { print } END { exit !NR }'
