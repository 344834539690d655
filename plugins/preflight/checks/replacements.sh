[ -z "$ROOT" ] || na recorded-node
k="$ROOT{path.admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
get() { kubectl --cache-dir=/dev/null --kubeconfig "$k" --request-timeout=10s get "$@"; }
# shellcheck disable=SC2016
lines='{{ range .items }}{{ $name := print .metadata.namespace "/" .metadata.name }}
{{- if eq .kind "Job" }}{{ if and .status.active (not .spec.podFailurePolicy) (eq (print .spec.backoffLimit) (print (or .status.failed 0))) }}{{ println "last-attempt" $name }}{{ end }}
{{- else if eq .kind "StatefulSet" }}{{ if and (eq .spec.updateStrategy.type "OnDelete") .status.replicas (not .status.updatedReplicas) }}{{ println "pending-revision" $name }}{{ end }}
{{- else if eq .status.phase "Running" }}{{ range .spec.volumes }}{{ if .gitRepo }}{{ println "git-volume" $name }}{{ end }}{{ end }}
  {{- range .metadata.ownerReferences }}{{ if eq .kind "ReplicaSet" "StatefulSet" }}{{ println "@" $name (urlquery .uid) }}{{ end }}{{ end }}
{{- end }}{{ end }}'
objects=$(for kind in jobs statefulsets pods; do get "$kind" -A -o go-template="$lines" || exit; done) || exit
printf '%s\n' "$objects" | grep '^[a-z]'
# One pod of each controller, and after the first 50 one of each namespace.
sample=$(printf '%s\n' "$objects" | awk -F'[ /]' '$1 == "@" && !owners[$4]++ && (!spaces[$2]++ || ++n < 50) {
  printf "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"namespace\":\"%s\",\"name\":\"%s\"}}\n", $2, $3 }')
# A server-side dry run passes through admission and stores nothing. An admitted pod gets AlreadyExists.
# A quota still counts the old pod, and a replacement has no nodeName, so these rejections say nothing.
[ -z "$sample" ] || printf '%s\n' "$sample" | get -f - --ignore-not-found -o json |
  kubectl --cache-dir=/dev/null --kubeconfig "$k" --request-timeout=15s create --dry-run=server --validate=false -f - 2>&1 | awk '
    /AlreadyExists/ { answered = 1 }
    !/^Warning|nodeName/ && /violates PodSecurity|failed calling webhook|denied (the )?request/ { answered = 1; sub(/.*"STDIN": /, ""); if (n++ < 5) print "pod-denied", substr($0, 1, 240) }
    END { exit !answered }' || exit
echo 'done'
