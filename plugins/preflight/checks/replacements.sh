[ -z "$ROOT" ] || na recorded-node
k="$ROOT{path.admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
get() { kubectl --cache-dir=/dev/null --kubeconfig "$k" --request-timeout=10s get "$@"; }
# shellcheck disable=SC2016
objects=$(get pods -A --field-selector status.phase=Running -o go-template='{{ range .items }}{{ $name := print .metadata.namespace "/" .metadata.name }}
{{- range .metadata.ownerReferences }}{{ if or (eq .kind "ReplicaSet" "StatefulSet") (eq .name "kube-proxy") }}{{ println "@" $name (urlquery .uid) }}{{ end }}{{ end }}
{{- end }}') || exit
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
