# Prints KIND/NAME/WEBHOOK for the webhooks of the Service that would reject the pods of its own backend.
service={workloads.stopped-service}
template=$({use:kubectl} -n {workloads.stopped-namespace} \
  get {workloads.stopped-kind} {workloads.stopped-name} -o 'jsonpath={.spec.template}') || exit
printf '{ "apiVersion": "v1", "kind": "Pod", "metadata": { "generateName": "gordian-", %s' \
  "${template#*\"metadata\":?}" |
  {use:kubectl} -n {workloads.stopped-namespace} create --dry-run=server -f - 2>&1 |
  grep -qF "//$service.svc" || exit 0
webhooks=$({use:kubectl} get validatingwebhookconfigurations,mutatingwebhookconfigurations -o go-template --template='
  {{ range .items }}{{ $in := print .kind "/" .metadata.name }}{{ range .webhooks }}
  {{ $in }}/{{ .name }} {{ .failurePolicy }} {{ with .clientConfig.service }}{{ .name }}.{{ .namespace }}{{ end }}
  {{- range .rules }}{{ range .resources }} {{ . }}{{ end }}{{ end }} {{ end }}{{ end }}') || exit
echo "$webhooks" | grep -F " Fail $service " | grep -E ' (pods|\*|\*.\*) ' | awk '{ print $1 }'
