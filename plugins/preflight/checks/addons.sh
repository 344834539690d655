[ -z "$ROOT" ] || na recorded-node
k="$ROOT{path.admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
get() { kubectl --cache-dir=/dev/null --kubeconfig "$k" --request-timeout=10s get "$@"; }
{use:api-reachable}
# kube-proxy reads its kubeconfig only at startup, and CoreDNS keeps its old configuration if the new one is invalid.
addon_data() { get -n kube-system configmap "$1" --ignore-not-found -o "jsonpath={.data.$2}" || incomplete failed "$1"; }
server=$(addon_data kube-proxy 'kubeconfig\.conf' | sed -n 's|^ *server: https://\([][A-Za-z0-9.:-]*\)$|\1|p')
[ -z "$server" ] || is_reachable "$server" || echo "addon-invalid kube-proxy server $server (configmap/kube-proxy)"
# The plugins of the official image: https://github.com/coredns/coredns/blob/master/plugin.cfg
addon_data coredns Corefile | awk '
  BEGIN {
    known = " acl any auto autopath azure bind bufsize cache cancel chaos clouddns debug dns64 dnssec dnstap erratic errors etcd file forward geoip grpc header health"
    known = known " hosts import k8s_external kubernetes loadbalance local log loop metadata minimal multisocket nomad nsid on pprof prometheus quic ready reload rewrite"
    known = known " root route53 secondary sign template timeouts tls trace transfer tsig view whoami "
  }
  depth == 1 && $1 ~ /^[a-z0-9_]+$/ && !index(known, " " $1 " ") { print "addon-invalid coredns", $1, "(Corefile)" }
  $1 == "reload" { reloads = 1 }
  { sub(/#.*/, ""); depth += gsub(/[{]/, "") - gsub(/[}]/, "") }
  END { if (depth) print "addon-invalid coredns { } (Corefile)"; if (reloads) print "addon-reloads coredns" }'
# An open watch outlives the permission for it.
for account in kube-proxy coredns; do
  users=$(get -n kube-system pods --field-selector "spec.serviceAccountName=$account" -o name) || exit
  [ -n "$users" ] || continue
  case $account in coredns) own=namespaces ;; *) own=nodes ;; esac
  for resource in api/v1/services apis/discovery.k8s.io/v1/endpointslices api/v1/$own; do
    error=$(get --raw "/$resource?limit=1" --as "system:serviceaccount:kube-system:$account" 2>&1 >/dev/null) || case $error in
      *'cannot list'*) echo "unauthorized serviceaccount/$account (RBAC: ${resource##*/})"; break ;;
      *) incomplete failed "${resource##*/}" ;;
    esac
  done
done
echo 'done'
