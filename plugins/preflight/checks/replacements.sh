[ -z "$ROOT" ] || na recorded-node
k="$ROOT{path.admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
get() { kubectl --cache-dir=/dev/null --kubeconfig "$k" --request-timeout=10s get "$@"; }
# shellcheck disable=SC2016
lines='{{ range .items }}{{ $name := print .metadata.namespace "/" .metadata.name }}
{{- if eq .kind "Job" }}{{ if and .status.active (not .spec.podFailurePolicy) (eq (print .spec.backoffLimit) (print (or .status.failed 0))) }}{{ println "last-attempt" $name }}{{ end }}
{{- else if eq .kind "StatefulSet" }}{{ if and (eq .spec.updateStrategy.type "OnDelete") .status.replicas (not .status.updatedReplicas) }}{{ println "pending-revision" $name }}{{ end }}
  {{- if eq .spec.podManagementPolicy "OrderedReady" }}{{ println "+" $name }}{{ end }}
{{- else if eq .status.phase "Running" }}{{ range .spec.volumes }}{{ if .gitRepo }}{{ println "git-volume" $name }}{{ end }}{{ end }}
  {{- range .metadata.ownerReferences }}{{ if or (eq .kind "ReplicaSet" "StatefulSet") (eq .name "kube-proxy") }}{{ println "@" $name (urlquery .uid) }}{{ end }}{{ end }}
{{- end }}
{{- $status := .status }}{{ range .metadata.ownerReferences }}{{ if eq .kind "StatefulSet" }}= {{ $name }} {{ range $status.conditions }}{{ if eq .type "Ready" }}{{ urlquery .status }}{{ end }}{{ end }}{{ println }}{{ end }}{{ end }}
{{- end }}'
objects=$(for kind in jobs statefulsets pods; do get "$kind" -A -o go-template="$lines" || exit; done) || exit
printf '%s\n' "$objects" | grep '^[a-z]'
# With OrderedReady, a pod is created only after all its predecessors are Ready.
printf '%s\n' "$objects" | awk '
  $1 == "+" { ordered[$2] }
  $1 == "=" && match($2, /-[0-9]+$/) && (set = substr($2, 1, RSTART - 1)) in ordered {
    ordinal = substr($2, RSTART + 1) + 0
    if ($3 == "True") { if (ordinal > last[set] + 0) last[set] = ordinal } else if (!(set in unready) || ordinal < unready[set]) unready[set] = ordinal
  }
  END { for (set in unready) if (unready[set] < last[set] + 0) print "waits-for-pod", set "-" unready[set] }'
# A drain leaves DaemonSets alone, but kubeadm replaces the pods of kube-proxy.
# One pod of each controller, and after the first 200 one of each namespace.
[ "$(printf '%s\n' "$objects" | awk '$1 == "@" && !owners[$3]++ { n++ } END { print (n > 200) }')" = 0 ] || incomplete limit controllers
sample=$(printf '%s\n' "$objects" | awk -F'[ /]' '$1 == "@" && !owners[$4]++ && (!spaces[$2]++ || ++n <= 200) {
  printf "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"namespace\":\"%s\",\"name\":\"%s\"}}\n", $2, $3 }')
# A server-side dry run passes through admission and stores nothing. An admitted pod gets AlreadyExists.
# Some rejections apply only to the copy: a quota still counts the old pod, and a replacement lacks the fields that were set later.
[ -n "$sample" ] || { echo 'done'; exit; }
pods=$(printf '%s\n' "$sample" | get -f - --ignore-not-found -o json) || exit
printf '%s\n' "$pods" | kubectl --cache-dir=/dev/null --kubeconfig "$k" --request-timeout=15s create --dry-run=server --validate=false -f - 2>&1 | awk '
  # A default from a LimitRange can contradict the request of the pod.
  match($0, /Pod "[^"]*" is invalid: .*\.resources\./) { if (n++ < 5) print "pod-denied", substr($0, RSTART, 240); next }
  /^(Warning|[IWE][0-9]+ |\* |$)|AlreadyExists|server dry run|exceeded quota|nodeName|ephemeralContainers|Duplicate value|must not be provided|is invalid: $/ { next }
  /is forbidden|failed calling webhook|denied (the )?request/ && !/cannot create resource/ {
    # The details after the name of the policy or webhook would crowd out the other pods.
    sub(/.*"STDIN": (Internal error occurred: )?/, ""); sub(/": .*/, "\"")
    if (n++ < 5) print "pod-denied", substr($0, 1, 240)
    next
  }
  { unanswered = 1 }
  END { if (NR && !unanswered) print "done" }'
