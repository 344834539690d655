[ -r "$ROOT{path.admin-kubeconfig}" ] || na no-admin-kubeconfig
k() { exec kubectl --kubeconfig "$ROOT{path.admin-kubeconfig}" --cache-dir=/dev/null --request-timeout=4s "$@"; }
all=$(k get pods -A -o wide) || incomplete failed pods || exit 1
first=$(printf '%s\n' "$all" | head -n 501)
[ "${#first}" = "${#all}" ] || incomplete limit pods
printf '%s\n' "$first"
case $all in
*' Pending '*) (k get pods -A --field-selector spec.nodeName= -o 'go-template={{ range .items }}{{ .metadata.namespace }}/{{ .metadata.name }} scheduler={{ urlquery .spec.schedulerName }} told={{ range .status.conditions }}{{ if eq .type "PodScheduled" }}{{ .reason }}{{ end }}{{ end }}{{ println }}{{ end }}') ||
  incomplete failed pods ;;
esac
