k="$ROOT{path.admin-kubeconfig}"; [ -r "$k" ] || k="$ROOT{path.super-admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
# Invalid cache directory, so nothing is written.
q() { exec kubectl --kubeconfig "$k" --cache-dir=/dev/null --request-timeout=4s "$@"; }
exec 2>/dev/null
nodes=$(q get nodes -o 'jsonpath={range .items[*]}{.metadata.name} ={.spec.podCIDR} {.status.addresses[?(@.type=="InternalIP")].address} {.status.daemonEndpoints.kubeletEndpoint.Port} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}') ||
  incomplete failed nodes || exit 1
section apiservices
(q get apiservices --no-headers) || incomplete failed apiservices
section nodes
node() { c=${2#=}; printf 'node %s podcidr %s\n' "$1" "${c:-none}"; }
rows node "$nodes"
section cluster-info
count() { n=$((n + 1)); }
if info=$(q get --raw /api/v1/namespaces/kube-public/configmaps/cluster-info 2>&1); then
  n=0
  while [ "${info#*\"jws-kubeconfig-}" != "$info" ]; do info=${info#*\"jws-kubeconfig-}; count; done
  echo "signed $n"
else
  case $info in *'(NotFound)'*) ;; *) incomplete failed cluster-info ;; esac
fi
if tokens=$(q -n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token -o name); then
  n=0; rows count "$tokens"; echo "usable $n bootstrap tokens in kube-system"
else
  incomplete failed bootstrap-tokens
fi
section kubelets
i=0
call() {
  curl -v -g --noproxy '*' --connect-timeout 2 --max-time 3 -o /dev/null \
    -w 'connected=%{time_connect}.' "http://$a:$1/" 2>&1
}
# The kernel accepts the connection, but sshd does not get to run.
stalls() {
  said=$(call 22)
  case $?:$said in
  28:*connected=0.000000. | 28:*connected=0.000.) ;;
  28:*) echo "node $name stalls: sshd and the kubelet do not answer" ;;
  esac
}
# A refusal is an answer: the machine is up.
silent() {
  said=$(call "$1")
  case $?:$said in 7:*'No route to host'* | 28:*connected=0.000000. | 28:*connected=0.000.) ;; *) return 1 ;; esac
}
knock() {
  silent 22 && silent "$port" || return
  a=${a#\[} a=${a%\]} tried=ssh,kubelet
  if have ping; then
    ! ping -c 1 -W 1 "$a" >/dev/null || return
    tried=$tried,ping
  fi
  printf 'node %s %s gives no answer to %s\n' "$name" "$a" "$tried"
}
reach() {
  i=$((i + 1)) name=$1 a=$3 port=$4
  [ $# -ge 5 ] || return
  [ "$i" -le 50 ] || incomplete limit kubelets || return
  shift 4; ready=$*
  case $a in *:*) a=[$a] ;; esac
  if [ "$ready" = Unknown ] && [ "${a#-}" = "$a" ]; then knock & fi
  {
    curl -sS -g -k --noproxy '*' --connect-timeout 2 --max-time 4 -o /dev/null "https://$a:$port/healthz" >/dev/null 2>&1
    code=$?
    printf 'kubelet %s %s:%s ready %s curl %s\n' "$name" "$a" "$port" "$ready" "$code"
    [ "$code" != 28 ] || stalls
  } &
}
rows reach "$nodes"
wait
section webhooks
i=0 service=
# Endpoints are missing for an ExternalName Service, and for EndpointSlices that were made by hand.
backend() {
  type=$(q -n "$1" get service "$2" --ignore-not-found -o 'jsonpath={.spec.type}') || return
  case $type in
  '') state=gone ;;
  ExternalName) ;;
  *)
    ready=$(q -n "$1" get endpointslices -l "kubernetes.io/service-name=$2" -o 'jsonpath={range .items[*].endpoints[*]}={.conditions.ready}={end}') || return
    case $ready in *=true=*) ;; '' | *=false=*) state=stopped ;; esac
    ;;
  esac
}
hook() {
  configured="configured $3 $1 $2 $4"
  shift 2
  [ -n "$4" ] || { printf 'webhook %s %s url\n%s served\n' "$1" "$2" "$configured"; return; }
  operand "$3" && operand "$4" || return
  # The webhooks of one configuration usually share a Service.
  if [ "$3/$4" != "$service" ]; then
    service='' i=$((i + 1)) state=served
    [ "$i" -le 12 ] || incomplete limit webhooks || return
    backends=$(q -n "$3" get endpoints "$4" --ignore-not-found -o 'jsonpath={.subsets[*].addresses[*].ip}/{.subsets[*].ports[*].port}') &&
      { [ -n "${backends%/*}" ] || backend "$3" "$4"; } || incomplete failed endpoints || return
    service=$3/$4
  fi
  port=${backends#*/} a=${backends%/*}
  # With several ports, the one that the API server calls is not known here.
  case $port in *' '*) ;; *) [ -z "$a" ] || echo "backend $1 ${a%% *} $port" ;; esac
  if [ "$state" = served ]; then a=some; else a="none (the Service $service has no ready endpoints)"; fi
  printf 'webhook %s %s %s\n%s %s\n' "$1" "$2" "$a" "$configured" "$state"
}
hooks=$(q get validatingwebhookconfigurations,mutatingwebhookconfigurations -o 'go-template={{ range .items }}{{ $in := print .kind "/" .metadata.name }}{{ range $i, $w := .webhooks }}{{ $in }} {{ $i }} {{ .name }} {{ .failurePolicy }} {{ with .clientConfig.service }}{{ .namespace }} {{ .name }}{{ end }}{{ println }}{{ end }}{{ end }}') ||
  incomplete failed webhooks
rows hook "$hooks"
:
