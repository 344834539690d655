[ -r "$ROOT{path.admin-kubeconfig}" ] || na no-admin-kubeconfig
# shellcheck disable=SC2016
kubectl --kubeconfig "$ROOT{path.admin-kubeconfig}" --cache-dir=/dev/null --request-timeout=4s get nodes -o 'go-template=
{{- $backend := "" }}{{ $first := "" }}
{{- range $node := .items }}{{ $name := .metadata.name }}{{ range $key, $value := .metadata.annotations }}
  {{- if eq $key "flannel.alpha.coreos.com/backend-type" }}{{ println "backend" $name (urlquery $value) }}
    {{- if not $backend }}{{ $backend = $value }}{{ $first = $name }}
    {{- else if ne $backend $value }}{{ printf "mixed %v (%v), %v (%v)\n" (urlquery $backend) $first (urlquery $value) $name }}{{ end }}
  {{- else if eq $key "flannel.alpha.coreos.com/public-ip-overwrite" }}{{ $state := "foreign" }}
    {{- range $node.status.addresses }}{{ if eq .address $value }}{{ $state = "own" }}{{ end }}{{ end }}
    {{- println "overwrite" $name (urlquery $value) $state }}
  {{- end }}
{{- end }}{{ end }}' || incomplete failed nodes
