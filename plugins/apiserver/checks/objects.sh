k="$ROOT{path.admin-kubeconfig}"; [ -r "$k" ] || k="$ROOT{path.super-admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
# Its cache is a folder that cannot be: nothing is written.
q() { kubectl --kubeconfig "$k" --cache-dir=/dev/null --request-timeout=4s "$@"; }
{use:api}
exec 2>/dev/null
q get --raw /readyz >/dev/null || exit 1
section apiservices
q get apiservices --no-headers
section nodes
nodes=$(each 'jsonpath={.metadata.name} ={.spec.podCIDR} {.status.addresses[?(@.type=="InternalIP")].address} {.status.daemonEndpoints.kubeletEndpoint.Port} {.status.conditions[?(@.type=="Ready")].status}{"\n"}' '/api/v1/nodes?limit=500')
printf '%s\n' "$nodes" | awk 'NF { print "node", $1, "podcidr", ($2 == "=" ? "none" : substr($2, 2)) }'
section cluster-info
q get --raw /api/v1/namespaces/kube-public/configmaps/cluster-info | awk '{n += gsub(/"jws-kubeconfig-/, "")} END {if (NR) print "signed " n+0}'
q -n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token -o name | awk 'END {print "usable " NR}'
section kubelets
printf '%s\n' "$nodes" | head -n 12 | { while read -r n _ a p r; do
  [ -n "$r" ] || continue
  case $a in *:*) a=[$a] ;; esac
  { curl -sS -k --noproxy '*' --connect-timeout 2 --max-time 4 -o /dev/null "https://$a:$p/healthz" >/dev/null 2>&1; printf 'kubelet %s %s:%s ready %s curl %s\n' "$n" "$a" "$p" "$r" "$?"; } &
done; wait; }
section webhooks
hooks=/apis/admissionregistration.k8s.io/v1
each 'go-template={{ range .webhooks }}{{ .name }} {{ .failurePolicy }} {{ with .clientConfig.service }}{{ .namespace }} {{ .name }}{{ end }}{{ println }}{{ end }}' \
  "$hooks/validatingwebhookconfigurations" "$hooks/mutatingwebhookconfigurations" | head -n 12 | while read -r w p n s; do
  [ -n "$s" ] || { [ -z "$w" ] || echo "webhook $w $p url"; continue; }
  a=$(q -n "$n" get endpoints "$s" -o 'jsonpath={.subsets[*].addresses[*].ip}'); printf 'webhook %s %s %s\n' "$w" "$p" "$([ -n "$a" ] && echo some || echo none)"
done
:
