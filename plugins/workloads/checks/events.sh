[ -r "$ROOT{path.admin-kubeconfig}" ] || na no-admin-kubeconfig
# With %q a message cannot start a line of its own, which could pose as an event in kube-system. The namespace is the event's own:
# whoever creates an event chooses its involvedObject.
all=$(kubectl --kubeconfig "$ROOT{path.admin-kubeconfig}" --cache-dir=/dev/null --request-timeout=4s get events -A --field-selector type=Warning \
  --sort-by=.lastTimestamp -o 'go-template={{ range .items }}{{ printf "%v %v/%v %v %v (x%v)" (or .lastTimestamp .metadata.creationTimestamp) .metadata.namespace .involvedObject.name .reason .message (or .count 1) | printf "%q\n" }}{{ end }}') ||
  incomplete failed events || exit 1
[ -n "$all" ] || exit 0
# Unlike a log, this list has many writers, and a noisy application must not displace the events of the nodes and the cluster's own
# pods. workloads.api-objects has all the others.
spaces=' default {use:system-namespaces} '
# shellcheck disable=SC2016
own='index(spaces, " " substr($2, 1, index($2, "/") - 1) " ") > 0'
[ "$(printf '%s\n' "$all" | awk -v spaces="$spaces" "$own { n++ } END { print (n > 400) }")" = 0 ] || incomplete limit events
printf '%s\n' "$all" | awk -v spaces="$spaces" '
  { line[NR] = $0; own[NR] = '"$own"'; left[own[NR]]++ }
  END { for (i = 1; i <= NR; i++) if (left[own[i]]-- <= (own[i] ? 400 : 100)) print line[i] }' |
  sed -e 's/^"//' -e 's/"$//' -e 's/\\\(["\\]\)/\1/g'
