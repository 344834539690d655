k="$ROOT{path.admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
# Invalid cache directory, so nothing is written.
q() { exec kubectl --kubeconfig "$k" --cache-dir=/dev/null --request-timeout=4s "$@"; }
{use:api}
# Read before any request, so latency cannot make a lease look old.
clock; number NOW
stamp before $((NOW - 40))
# shellcheck disable=SC2016
lines='{{ $it := . }}{{ $name := print .kind " " (or .metadata.namespace "") "/" .metadata.name }}
{{- if eq .kind "Node" }}{{ range .status.conditions }}{{ if and (eq .type "Ready") (eq .status "True") }}{{ println "ask" $it.metadata.name }}{{ end }}{{ end }}
{{- else if eq .kind "Namespace" }}{{ with .metadata.deletionTimestamp }}{{ print . " " $name " undeleted" }}
  {{- range $it.status.conditions }}{{ if eq .status "True" }} {{ .message }}.{{ end }}{{ end }}{{ println }}{{ end }}
{{- else if and .spec.renewTime (lt (print .spec.renewTime) "'$before'") }}{{ println .spec.renewTime $name "not renewed by" .spec.holderIdentity }}
{{- end }}'
said=$(each "go-template=$lines" '/api/v1/nodes?limit=4' /api/v1/namespaces /apis/coordination.k8s.io/v1/namespaces/kube-system/leases 2>&1) ||
  { echo "$before Client {path.admin-kubeconfig} $said"; exit 0; }
judge() {
  first=$1 kind=$2 name=$3 rest=${ROW#* * * }
  case $first/$kind in
  # The log of a pod that cannot exist. /healthz also responds while logs are disabled or forbidden.
  ask/*) answer=$(q get --raw "/api/v1/nodes/$kind/proxy/containerLogs/-/-/-" 2>&1) ||
    case $answer in *'(NotFound)'*) ;; *) echo "$before Node /$kind unserved $answer" ;; esac ;;
  # Disabling or moving leader election leaves the old lease behind.
  */Lease) case $name in */kube-scheduler | */kube-controller-manager)
    grep -qsE -e '--(leader-elect=false|leader-elect-res|config=)' "$ROOT{path.manifests}/${name#*/}.yaml" || echo "$first $kind $name $rest" ;;
  esac ;;
  */Namespace) echo "$first $kind $name $rest" ;;
  esac
}
rows judge "$said"
