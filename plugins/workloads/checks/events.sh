[ -r "$ROOT{path.admin-kubeconfig}" ] || na no-admin-kubeconfig
# With %q a message cannot start a line of its own, which could pose as an event in kube-system. The namespace is the event's own:
# whoever creates an event chooses its involvedObject.
all=$(kubectl --kubeconfig "$ROOT{path.admin-kubeconfig}" --cache-dir=/dev/null --request-timeout=4s get events -A --field-selector type=Warning \
  --sort-by=.lastTimestamp -o 'go-template={{ range .items }}{{ printf "%v %v/%v %v %v (x%v)" (or .lastTimestamp .metadata.creationTimestamp) .metadata.namespace .involvedObject.name .reason .message (or .count 1) | printf "%q\n" }}{{ end }}') ||
  incomplete failed events || exit 1
[ -n "$all" ] || exit 0
# Unlike a log, this list has many writers: one noisy namespace displaces the events of all others.
latest=$(printf '%s\n' "$all" | tail -n 400)
# 190000: just below the `kilobytes` of this probe.
[ "${#latest}" = "${#all}" ] && [ "${#all}" -le 190000 ] || incomplete limit events
printf '%s\n' "$latest" | sed -e 's/^"//' -e 's/"$//' -e 's/\\\(["\\]\)/\1/g'
