[ -z "$ROOT" ] || na recorded-node
{use:kubelet-flags}
get() { kubectl --cache-dir=/dev/null --kubeconfig {path.admin-kubeconfig} --request-timeout=2s get "$@" 2>/dev/null; }
# A kubelet's own credentials cannot read its /configz. Without this output, an edit is still reported as untested.
[ ! -r {path.admin-kubeconfig} ] ||
  for node in $(get nodes --no-headers | awk '$2 ~ /^Ready/ && n++ < 20 { print $1 }'); do
    running=$(get --raw "/api/v1/nodes/$node/proxy/configz") || break
    section "running $node"
    printf '%s\n' "$running" | sed 's/"staticPodURLHeader":{[^}]*},//'
  done
pids kubelet || exit 0
arguments "${PIDS%%"$NL"*}"
flag hostname-override
section "flags ${v:-$(uname -n)}"
printf '%s' "$all" | sed -n 's/^\(--[a-z-]*\).*/\1/p'
! flag config || show "$v"
! flag config-dir || show "$v"/*.conf
