k="$ROOT{path.admin-kubeconfig}"; [ -r "$k" ] || k="$ROOT{path.super-admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
# Invalid cache directory, so nothing is written.
q() { exec kubectl --kubeconfig "$k" --cache-dir=/dev/null --request-timeout=4s "$@"; }
{use:api}
{use:references}
{use:relations}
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
  {{- range $key, $statuses := .status }}{{ if and (eq $key "containerStatuses" "initContainerStatuses") (eq $it.status.phase "Pending" "Running" "Failed") (not $it.metadata.deletionTimestamp) }}
    {{- range $each := $statuses }}{{ if not .ready }}{{ $container := print "Container " $it.metadata.namespace "/" $it.metadata.name }}
    {{- with .state.waiting }}{{ if and .message (ne .reason "CrashLoopBackOff") (ne $it.status.phase "Failed") }}{{ printf "%v %v waits=%v said=%q\n" $made $container .reason .message }}{{ end }}{{ end }}
    {{- with or .state.terminated .lastState.terminated }}{{ if or (ne .reason "Completed") (and (not $each.state.running) (eq $it.spec.restartPolicy "Always")) }}
    {{- if eq $it.status.phase "Failed" }}@attempt {{ $it.metadata.namespace }} {{ range $it.metadata.ownerReferences }}{{ urlquery .name }}{{ else }}-{{ end }} {{ end }}
    {{- printf "%v %v ended=%v exit=%v restarts=%v brief=%v said=%.300q" $made $container .reason .exitCode $each.restartCount (gt (print .startedAt) "'$recent'") (or .message "") }}
    {{- range $key, $_ := $it.metadata.annotations }}{{ if eq $key "kubernetes.io/limit-ranger" }} limits=LimitRanger{{ end }}{{ end }}
    {{- if eq $it.status.phase "Failed" }} jobContainer={{ $each.name }}{{ end }}{{ println }}{{ end }}{{ end }}
  {{- end }}{{ end }}{{ end }}{{ end }}
{{- else if eq .kind "Deployment" }}
  {{- printf "%v %v wanted=%v made=%v paused=%v refused=" $made $name .spec.replicas (or .status.replicas 0) (or .spec.paused false) }}
  {{- range .status.conditions }}{{ if or (eq .type "ReplicaFailure") (eq (print .reason) "ReplicaSetCreateError") }}{{ printf "%q" .message }}{{ end }}{{ end }}{{ println }}
  {{- if and .spec.paused .status.replicas (not .status.updatedReplicas) }}{{ println $made $name "paused=true updatedReplicas=0" }}{{ end }}
{{- else if eq .kind "HorizontalPodAutoscaler" }}{{ range .status.conditions }}{{ if and (eq .status "False") (eq (printf "%.6s" (print .reason)) "Failed" "Invali" "Ambigu") }}
  {{- printf "%v %v scaleTargetRef=%v/%v %.300q\n" .lastTransitionTime $name (urlquery $it.spec.scaleTargetRef.kind) (urlquery $it.spec.scaleTargetRef.name) .message }}{{ end }}{{ end }}
{{- else if eq .kind "DaemonSet" }}
  {{- printf "%v %v nodes=%v nodeSelector=%v" $made $name .status.desiredNumberScheduled .spec.template.spec.nodeSelector }}
  {{- if ne (print .status.currentNumberScheduled) (print .status.desiredNumberScheduled) }} lacks-pods{{ end }}{{ if not .status.observedGeneration }} unseen{{ end }}{{ println }}
{{- else if eq .kind "StatefulSet" }}{{ if ne (print .spec.replicas) (print .status.replicas) }}{{ println $made $name "lacks-pods" }}
  {{- if not .status.observedGeneration }}{{ println $made $name "unseen" }}{{ end }}{{ end }}
  {{- if and .status.replicas (not .status.updatedReplicas) }}{{ with .spec.updateStrategy.rollingUpdate }}
    {{- if and .partition (ge (printf "%9v" .partition) (printf "%9v" $it.spec.replicas)) }}{{ printf "%v %v partition=%v updatedReplicas=0\n" $made $name .partition }}{{ end }}{{ end }}{{ end }}
{{- else if eq .kind "Job" }}{{ if not (or .status.active .status.conditions) }}{{ println $made $name (or (and .status.startTime "lacks-pods") "unseen lacks-pods") }}{{ end }}
  {{- range .status.conditions }}{{ if and (eq .type "Failed") (eq (print .reason) "DeadlineExceeded") (gt (print .lastTransitionTime) "'$recent'") }}
  {{- printf "%v %v activeDeadlineSeconds=%v\n" $made $name $it.spec.activeDeadlineSeconds }}{{ end }}{{ end }}
{{- else if and (eq .kind "CertificateSigningRequest") (not .status.certificate) }}
  {{- printf "%v %v signer=%v state=" $made $name .spec.signerName }}{{ range .status.conditions }}{{ .type }}{{ end }}
  {{- if eq .spec.signerName "kubernetes.io/kubelet-serving" }} by={{ .spec.username }}{{ end }}{{ println }}
{{- end }}'
listed=$(each "go-template=$related$lines" /api/v1/nodes /api/v1/pods /apis/apps/v1/deployments \
  daemonsets.apps,statefulsets.apps,services,endpointslices.discovery.k8s.io,poddisruptionbudgets.policy,horizontalpodautoscalers.autoscaling,networkpolicies.networking.k8s.io \
  /apis/batch/v1/jobs /apis/certificates.k8s.io/v1/certificatesigningrequests) || exit 1
# A container that does not restart is not in workloads.log, and only its output says what it waits for or why it failed.
asked=0
with_output() {
  output=
  case $2:$4:${ROW##* } in Pod:initContainer=* | Container:*:jobContainer=*)
    asked=$((asked + 1))
    [ $asked -gt 3 ] || output=$(q logs --request-timeout=1s --tail=1 --limit-bytes=300 "--namespace=${3%/*}" "--container=${ROW##*=}" "pod/${3#*/}" 2> /dev/null | tr -cd ' -~') ;;
  esac
  printf '%s\n' "$ROW${output:+ $output}"
}
case $listed in
*Container=*) listed=$(printf '%s\n' "$listed" | relations); rows with_output "$listed" ;;
*) printf '%s\n' "$listed" | relations ;;
esac
# shellcheck disable=SC2016
case $listed in *ValidatingAdmissionPolicy*)
  each 'go-template={{ $it := . }}{{ with .spec.paramRef }}{{ printf "- Binding %v %v paramRef=%v\n" $it.metadata.name $it.spec.policyName (js (or .name .selector)) }}{{ end }}' \
    /apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings ;;
esac
case $listed in *'ing unready'* | *' unplaced '* | *' failed='* | *' jobContainer='*) references ;; esac
