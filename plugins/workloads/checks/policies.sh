# One object at a time. super-admin.conf bypasses RBAC, so it works even without the binding of admin.conf.
k="$ROOT{path.super-admin-kubeconfig}"; [ -r "$k" ] || k="$ROOT{path.admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
clock; number NOW
stamp recent $((NOW - 900))
# Only the names of edited fields leave the node, never their values.
# shellcheck disable=SC2016
lines='{{ define "fields" }}{{ range $key, $below := . }}{{ if eq $key "f:env" }}{{ range $name, $_ := $below }} env={{ urlquery $name }}{{ end }}{{ else if $below }}{{ if eq $key "f:limits" "f:requests" "f:livenessProbe" "f:readinessProbe" "f:nodeSelector" }} {{ urlquery $key }}/{{ end }}{{ template "fields" $below }}{{ else }} {{ urlquery $key }}{{ end }}{{ end }}{{ end }}
{{- range .items }}{{ $it := . }}{{ $name := print .kind " " (or .metadata.namespace "") "/" .metadata.name }}
{{- if not .metadata.namespace }}{{ $name = print .kind " " (js .metadata.name) }}{{ end }}
{{- if eq .kind "LimitRange" }}{{ printf "- %v %.200q\n" $name (print .spec.limits) }}
{{- else if eq .kind "Namespace" }}{{ range $key, $value := .metadata.annotations }}{{ if eq $key "scheduler.alpha.kubernetes.io/node-selector" }}{{ printf "- %v node-selector=%q\n" $name $value }}{{ end }}{{ end }}
{{- else if eq .kind "Node" }}{{ if .spec.unschedulable }}{{ println "-" $name "cordoned" }}{{ end }}
  {{- range .spec.taints }}{{ printf "- %v taint=%v=%v:%v\n" $name .key (or .value "") .effect }}{{ end }}
{{- else if .webhooks }}{{ range .webhooks }}{{ printf "- %v webhook=%v %v\n" $name .name .failurePolicy }}{{ end }}
{{- else if eq $name "ConfigMap kube-system/kube-proxy" }}- {{ $name }} keys={{ range $key, $_ := .data }}{{ $key }},{{ end }}{{ println }}
{{- end }}
{{- if and (eq $name "DaemonSet kube-system/kube-proxy" "Deployment kube-system/coredns") (ne (print .metadata.generation) "1") }}
  {{- range .metadata.managedFields }}{{ if eq .manager "kubeadm" }}{{ with $it.spec.template.spec }}template {{ $name }} hostNetwork={{ .hostNetwork }} dnsPolicy={{ .dnsPolicy }}
  {{- range .containers }}{{ range .volumeMounts }} mountPath={{ js .mountPath }}{{ end }}{{ range .env }} env={{ js .name }}{{ end }}
    {{- range .command }}{{ if eq (printf "%.8s" .) "--config" }} --config{{ end }}{{ end }}{{ range .args }}{{ if eq (printf "%.5s" .) "-conf" }} -conf{{ end }}{{ end }}
    {{- with .securityContext }} privileged={{ .privileged }}{{ with .capabilities }}{{ range .add }} capabilities.add={{ js . }}{{ end }}{{ end }}{{ end }}
  {{- end }}{{ println }}{{ end }}{{ end }}{{ end }}{{ end }}
{{- if eq .kind "Deployment" "DaemonSet" "ConfigMap" }}{{ range .metadata.managedFields }}
  {{- if and .time (gt (print .time) "'$recent'") (gt (printf "%.16v" .time) $it.metadata.creationTimestamp) (not .subresource) (not (eq .manager "kubeadm" "kube-apiserver" "kube-controller-manager" "kubectl-rollout")) }}
  {{- print .time " " $name " edited=" }}{{ template "fields" .fieldsV1 }}{{ println }}{{ end }}{{ end }}{{ end }}
{{- end }}'
q() { exec kubectl --kubeconfig "$k" --cache-dir=/dev/null --request-timeout=4s get -o "go-template=$lines" "$@"; }
objects=$(q -A limitranges,namespaces,nodes,validatingwebhookconfigurations,mutatingwebhookconfigurations) ||
  incomplete failed limitranges || exit 1
system=$(q -n kube-system deployments,daemonsets,configmaps) || incomplete failed kube-system || exit 1
printf '%s\n' "$objects" "$system" | awk '
  # managedFields does not record a removed field, so an edited add-on is compared with what kubeadm wrote.
  $1 == "template" {
    removed = ""
    for (i = split($2 == "DaemonSet" ? "hostNetwork=true privileged=true env=NODE_NAME mountPath=/var/lib/kube-proxy --config" \
      : "dnsPolicy=Default capabilities.add=NET_BIND_SERVICE mountPath=/etc/coredns -conf", usual, " "); i > 0; i--)
      if (!index($0, " " usual[i])) removed = removed " " usual[i]
    if (removed != "") print "-", $2, $3, "without" removed
    next
  }
  NF { gsub(/ env=k%3A%7B%22name%22%3A%22/, " env."); gsub(/%22%7D| env=\./, ""); gsub(/ f%3A/, " "); gsub(/ (\.|k%3A[^ ]*)/, ""); gsub(/\/ /, "."); sub(/edited= /, "edited="); gsub(/map\[/, "["); print }'
