[ -r "$ROOT{path.admin-kubeconfig}" ] || na no-admin-kubeconfig
# With %q a message cannot start a line of its own, which could pose as an event in kube-system. The namespace is the event's own:
# whoever creates an event chooses its involvedObject.
kubectl --kubeconfig "$ROOT{path.admin-kubeconfig}" --cache-dir=/dev/null --request-timeout=4s get events -A --field-selector type=Warning \
  --sort-by=.lastTimestamp -o 'go-template={{ range .items }}{{ printf "%v %v/%v %v %v (x%v)" (or .lastTimestamp .metadata.creationTimestamp) .metadata.namespace .involvedObject.name .reason .message (or .count 1) | printf "%q\n" }}{{ end }}' |
  sed -e 's/^"//' -e 's/"$//' -e 's/\\\(["\\]\)/\1/g' | tail -n 400
