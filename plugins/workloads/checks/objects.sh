# The state of the nodes and of the cluster's own pods, one object at a time. workloads.api-objects has the applications.
k="$ROOT{path.admin-kubeconfig}"; [ -r "$k" ] || k="$ROOT{path.super-admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
# Invalid cache directory, so nothing is written.
q() { exec kubectl --kubeconfig "$k" --cache-dir=/dev/null --request-timeout=4s "$@"; }
{use:api}
clock; number NOW
# Longer than the longest CrashLoopBackOff delay.
stamp recent $((NOW - 420))
# shellcheck disable=SC2016
lines='{{ $it := . }}{{ $made := .metadata.creationTimestamp }}
{{- $name := print .kind " " (or .metadata.namespace "") "/" .metadata.name }}
{{- if eq .kind "Node" }}{{ range .status.conditions }}{{ if eq .type "Ready" }}
  {{- println .lastTransitionTime $name (print "ready=" .status) .message }}
  {{- else if and (eq .status "True") (eq .type "MemoryPressure" "DiskPressure" "PIDPressure" "NetworkUnavailable") }}
  {{- println .lastTransitionTime $name (print "under=" .type) .message }}{{ end }}{{ end }}
{{- else if eq .kind "Pod" }}{{ range .status.conditions }}{{ if and (eq .type "Ready") (ne .status "True") (not $it.metadata.deletionTimestamp) }}
  {{- println .lastTransitionTime $name $it.status.phase "unready" }}
    {{- if eq (print .reason) "ReadinessGatesNotReady" }}{{ printf "%v %v readinessGates=%v\n" .lastTransitionTime $name $it.spec.readinessGates }}{{ end }}
    {{- if and $it.status.reason (gt (print .lastTransitionTime) "'$recent'") }}{{ printf "%v %v failed=%v %.300q\n" .lastTransitionTime $name $it.status.reason $it.status.message }}{{ end }}{{ end }}{{ end }}
  {{- range .spec.schedulingGates }}{{ printf "%v %v schedulingGates=%v\n" $made $name .name }}{{ end }}
  {{- range .status.initContainerStatuses }}{{ $each := . }}{{ range $it.spec.initContainers }}{{ if and $each.state.running (eq .name $each.name) (not .restartPolicy) }}
    {{- printf "%v %v initContainer=%v\n" $each.state.running.startedAt $name .name }}{{ end }}{{ end }}{{ end }}
  {{- range .status.conditions }}{{ if and (eq .type "PodScheduled") (eq .status "False") .message (not $it.spec.schedulingGates) }}
  {{- println .lastTransitionTime $name "unplaced" (printf "%q" .message) }}{{ end }}{{ end }}
  {{- with .metadata.deletionTimestamp }}{{ println . $name "undeleted" (print "finalizers=" (or $it.metadata.finalizers "none")) }}{{ end }}
  {{- if not (or .spec.nodeName .status.conditions) }}{{ println $made $name (print "unseen-by=" (urlquery .spec.schedulerName)) }}{{ end }}
  {{- range $key, $statuses := .status }}{{ if and (eq $key "containerStatuses" "initContainerStatuses") (eq $it.status.phase "Pending" "Running") (not $it.metadata.deletionTimestamp) }}
    {{- range $each := $statuses }}{{ if not .ready }}{{ $container := print "Container " $it.metadata.namespace "/" $it.metadata.name }}
    {{- with .state.waiting }}{{ if and .message (ne .reason "CrashLoopBackOff") }}{{ printf "%v %v waits=%v said=%q\n" $made $container .reason .message }}{{ end }}{{ end }}
    {{- with or .state.terminated .lastState.terminated }}{{ if or (ne .reason "Completed") (and (not $each.state.running) (eq $it.spec.restartPolicy "Always")) }}
    {{- printf "%v %v ended=%v exit=%v restarts=%v brief=%v said=%.300q" $made $container .reason .exitCode $each.restartCount (gt (print .startedAt) "'$recent'") (or .message "") }}
    {{- range $key, $_ := $it.metadata.annotations }}{{ if eq $key "kubernetes.io/limit-ranger" }} limits=LimitRanger{{ end }}{{ end }}
    {{- println }}{{ end }}{{ end }}
  {{- end }}{{ end }}{{ end }}{{ end }}
{{- else if eq .kind "Deployment" }}
  {{- printf "%v %v wanted=%v made=%v paused=%v refused=" $made $name .spec.replicas (or .status.replicas 0) (or .spec.paused false) }}
  {{- range .status.conditions }}{{ if or (eq .type "ReplicaFailure") (eq (print .reason) "ReplicaSetCreateError") }}{{ printf "%q" .message }}{{ end }}{{ end }}{{ println }}
{{- else if eq .kind "DaemonSet" }}
  {{- printf "%v %v nodes=%v nodeSelector=%v" $made $name .status.desiredNumberScheduled .spec.template.spec.nodeSelector }}
  {{- if ne (print .status.currentNumberScheduled) (print .status.desiredNumberScheduled) }} lacks-pods{{ end }}{{ if not .status.observedGeneration }} unseen{{ end }}{{ println }}
{{- else if and (eq .kind "CertificateSigningRequest") (not .status.certificate) }}
  {{- printf "%v %v signer=%v state=" $made $name .spec.signerName }}{{ range .status.conditions }}{{ .type }}{{ end }}
  {{- if eq .spec.signerName "kubernetes.io/kubelet-serving" }} by={{ .spec.username }}{{ end }}{{ println }}
{{- end }}'
spaces=$(existing_namespaces {use:system-namespaces}) || exit 1
set -- /api/v1/nodes /apis/apps/v1/daemonsets /apis/certificates.k8s.io/v1/certificatesigningrequests
for space in $spaces; do set -- "$@" "/api/v1/namespaces/$space/pods" "/apis/apps/v1/namespaces/$space/deployments"; done
each "go-template=$lines" "$@"
