{use:tool-scope}
require_scope "${TOOL_PATH:?}"
certs "$ROOT$real" | openssl x509 -noout -text -certopt no_pubkey,no_sigdump
