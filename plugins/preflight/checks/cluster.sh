[ -z "$ROOT" ] || na recorded-node
k="$ROOT{path.admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
get() { kubectl --cache-dir=/dev/null --kubeconfig "$k" --request-timeout=10s get "$@"; }
# Names and labels are validated by the API server, so a tenant cannot add words or lines.
# shellcheck disable=SC2016
lines='{{ define "reference" }}{{ with or .secretRef .secretKeyRef }}{{ if not .optional }} secret/{{ urlquery .name }}{{ end }}{{ end }}
  {{- with or .configMapRef .configMapKeyRef }}{{ if not .optional }} configmap/{{ urlquery .name }}{{ with .key }}/{{ urlquery . }}{{ end }}{{ end }}{{ end }}{{ end }}
{{- range .items }}{{ $name := print (or .metadata.namespace "-") " " .metadata.name }}
{{- if eq .kind "Node" }}{{ range $key, $value := .metadata.labels }}label {{ $name }} {{ $key }}={{ $value }}{{ println }}{{ end }}node {{ $name }} {{ with .status.images }}{{ len . }}{{ range . }}{{ range .names }} {{ urlquery . }}{{ end }}{{ end }}{{ end }}
{{- else if and .spec.nodeName (eq .status.phase "Running" "Pending") }}pod {{ $name }} {{ .spec.nodeName }} /{{ range .metadata.ownerReferences }}{{ if .controller }}{{ urlquery .kind }}/{{ urlquery .name }}{{ end }}{{ end }}
  {{- " -" }}{{ range .status.conditions }}{{ if and (eq .type "Ready") (eq .status "True") }}ready{{ end }}{{ end }}
  {{- $node := .spec.nodeName }}{{ $containers := .spec.containers }}{{ $uid := .metadata.uid }}{{ $needs := print "\nneeds " $name " " $node }}
  {{- range .status.containerStatuses }}{{ with .state.running }}{{ println }}started {{ $name }} {{ .startedAt }}{{ end }}{{ end }}
  {{- range .spec.volumes }}{{ with .hostPath }}{{ println }}path {{ $name }} {{ $node }} {{ urlquery .path }} {{ .type }}{{ end }}
    {{- range $type, $_ := . }}{{ if eq $type "emptyDir" }}{{ println }}emptyDir {{ $name }} {{ $uid }}{{ end }}{{ end }}
    {{- with .secret }}{{ if not .optional }}{{ $needs }} secret/{{ urlquery .secretName }}{{ end }}{{ end }}
    {{- with .configMap }}{{ if not .optional }}{{ $map := print $needs " configmap/" (urlquery .name) }}{{ $map }}{{ range .items }}{{ $map }}/{{ urlquery .key }}{{ end }}{{ end }}{{ end }}
    {{- $volume := . }}{{ if .configMap }}{{ if not .configMap.optional }}{{ range $containers }}{{ range .volumeMounts }}
      {{- if and .subPath (eq .name $volume.name) }}{{ $needs }} configmap/{{ urlquery $volume.configMap.name }} once{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}
    {{- with .projected }}{{ range .sources }}{{ with .secret }}{{ if not .optional }}{{ $needs }} secret/{{ urlquery .name }}{{ end }}{{ end }}
      {{- with .configMap }}{{ if not .optional }}{{ $needs }} configmap/{{ urlquery .name }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}
  {{- range $key, $value := .spec.nodeSelector }}{{ println }}selector {{ $name }} {{ $node }} {{ $key }}={{ $value }}{{ end }}
  {{- range .status.containerStatuses }}{{ println }}image {{ $name }} {{ $node }} {{ urlquery .image }} {{ urlquery (or .imageID "-") }} {{ .name }}{{ end }}
  {{- with .spec.priorityClassName }}{{ $needs }} priorityclass/{{ urlquery . }}{{ end }}{{ with .spec.runtimeClassName }}{{ $needs }} runtimeclass/{{ urlquery . }}{{ end }}
  {{- if eq .status.phase "Running" }}{{ range $field, $containers := .spec }}{{ if eq $field "containers" "initContainers" }}
    {{- range $containers }}{{ println }}tag {{ $name }} {{ $node }} {{ urlquery .image }} {{ .imagePullPolicy }} {{ .name }}{{ end }}{{ end }}{{ end }}{{ end }}
  {{- range .spec.initContainers }}{{ println }}init {{ $name }} {{ $node }} {{ urlquery .command .args }}{{ end }}
  {{- with .spec.serviceAccountName }}{{ $needs }} serviceaccount/{{ urlquery . }}{{ end }}
  {{- range $field, $containers := .spec }}{{ if eq $field "containers" "initContainers" }}{{ range $containers }}
    {{- range .envFrom }}{{ $needs }}{{ template "reference" . }} once{{ end }}{{ range .env }}{{ with .valueFrom }}{{ $needs }}{{ template "reference" . }} once{{ end }}{{ end }}
  {{- end }}{{ end }}{{ end }}
{{- end }}{{ println }}{{ end }}'
objects=$(for kind in nodes pods; do get "$kind" -A -o go-template="$lines" || exit; done) || exit
{use:api-reachable}
{use:addon-restart}
{use:placement}
# The server formats this table, so it sends only names.
names=$(get configmaps,secrets,serviceaccounts,services -A --no-headers --show-kind) && classes=$(get priorityclasses,runtimeclasses -o name) || exit
# Keys are read only from the ConfigMaps that a pod uses by key, or reads only once: as variables or through subPath. Secrets are never read.
keyed=$(printf '%s\n' "$objects" | awk '$1 == "needs" && (split($5, part, "/") == 3 || $NF == "once") && part[1] == "configmap" && !seen[$2, part[2]]++ {
  printf "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"namespace\":\"%s\",\"name\":\"%s\"}}\n", $2, part[2] }')
# shellcheck disable=SC2016
[ -z "$keyed" ] || keyed=$(printf '%s\n' "$keyed" | get -f - --ignore-not-found --show-managed-fields -o go-template='{{ define "keys" }}{{ $it := .metadata }}
  {{- range $it.managedFields }}{{ range $field, $_ := .fieldsV1 }}{{ if eq $field "f:data" }}{{ printf "%v configmap/%v edited " $it.namespace $it.name }}{{ end }}{{ end }}{{ println .time }}{{ end }}
  {{- range $field, $data := . }}{{ if eq $field "data" "binaryData" }}{{ range $key, $_ := $data }}
  {{- printf "%v configmap/%v/%v\n" $it.namespace $it.name $key }}{{ end }}{{ end }}{{ end }}{{ end }}{{ range .items }}{{ template "keys" . }}{{ else }}{{ template "keys" . }}{{ end }}') || exit
# The kubelet refreshes the volumes of running pods, so its events show a missing key without reading the Secret.
clock; number NOW
stamp recent $((NOW - 600))
# shellcheck disable=SC2154 # stamp sets it
mounts=$(get events -A --field-selector reason=FailedMount -o go-template='{{ range .items }}{{ if and .lastTimestamp (gt (print .lastTimestamp) "'"$recent"'") }}
  {{- println "failed-mount" .metadata.namespace (urlquery .involvedObject.name) .lastTimestamp (urlquery .message) }}{{ end }}{{ end }}') || exit
{ printf '%s\n' "$names" "$keyed" | sed 's/^/exists /'; printf '%s\n' "$classes" | sed 's|\.[^/]*||; s/^/exists - /'; printf '%s\n' "$objects" "$placement" "$mounts"; } | awk '
  function note(kind, node, name) {
    if (!noted[kind, node, name]++ && ++count[kind, node] <= 6) list[kind " " node] = list[kind " " node] (count[kind, node] > 1 ? ", " : "") (count[kind, node] < 6 ? name : "...")
  }
  # Runtimes expand short image names in different ways.
  function tag(image) { sub(/.*%2F/, "", image); return sub(/%3A/, ":", image) ? image : image ":latest" }
  function needs_copy(image) { if (copies[image] + 0 == (($4, image) in has)) note("local-image", $4, $2 "/" $3) }
  $1 == "node" { print "node", $3; nodes++; if ($4 >= 50) partial = 1; for (i = 5; i <= NF; i++) { copies[$i]++; has[$3, $i]; if (!(($3, tag($i)) in has)) copies[tag($i)]++; has[$3, tag($i)] } images[$3] = $4 }
  $1 == "pod" { host[$2, $3] = $4; moves = $5 ~ /^\/(Replica|Stateful)Set\//; stays = $5 ~ /^\/(DaemonSet|Node)\// }
  $1 == "label" { labeled[$3, $4] }
  # The kubelet admits its pods again when it starts.
  $1 == "selector" { moves = 0; if (!(($4, $5) in labeled)) note("missing-object", $4, "nodeSelector " $5 " (" $2 "/" $3 ")") }
  $1 == "emptyDir" && !stays && !drained[$4]++ { print "drained-pod", $4, $2 "/" $3 }
  $1 == "tag" && images[$4] > 0 && images[$4] < 50 && $5 !~ /%40|^sha256/ && !(($4, tag($5)) in has) { note("absent-tag", $4, tag($5)) }
  $1 == "tag" && $6 == "Always" { note("pull-always", $4, tag($5)) }
  # An image that was not pulled has no registry digest. A Node lists at most 50 images.
  $1 == "image" && moves && nodes > 1 && !partial && $6 ~ /^sha256|import-/ { imported[$2, $3, $7]; needs_copy($5) }
  # The status may give another tag of the same image.
  $1 == "tag" && ($2, $3, $7) in imported && $5 !~ /%40|^sha256/ { needs_copy(tag($5)) }
  $1 == "path" && gsub(/%2F/, "/", $5) && $5 ~ /^\/(tmp|dev\/shm)\/./ && $5 !~ /sock/ { note("temporary-volume", $4, $5 " (" $2 "/" $3 ")") }
  $1 == "path" && $6 ~ /Device$/ { required[$5] = $2 "/" $3 }
  $1 == "path" && sub(/^(\/var)?\/run\//, "", $5) { sub(/\/.*/, "", $5); if ($6 ~ /^(Directory|File)$/) required["/run/" $5] = $2 "/" $3; else created["/run/" $5] }
  $1 == "note" { note($2, $3, substr($0, length($1 $2 $3) + 4)) }
  $1 == "exists" { exists[$2, $3]; if ($4 == "edited" && $5 > edited[$2, $3]) edited[$2, $3] = $5 }
  $1 == "started" { started[$2, $3] = $4 }
  $1 == "needs" && $6 == "once" && started[$2, $3] != "" { split($5, part, "/"); name = part[1] "/" part[2]; if (edited[$2, name] > started[$2, $3]) note("stale-configmap", $4, name " (" $2 "/" $3 ")") }
  $1 == "failed-mount" && $5 ~ /non-existent/ && started[$2, $3] != "" && $4 > started[$2, $3] { note($1, host[$2, $3], $2 "/" $3) }
  # Init containers run again, and often wait for a Service.
  $1 == "init" && $5 ~ /until|while|wait/ { $5 = substr($5, 1, 4096); gsub(/%24|%7D|svc\.clusterset/, "X", $5); gsub(/%../, "+", $5); while (match($5, /[+][a-z][a-z0-9-]*\.[a-z0-9-]+\.svc/)) {
    split(substr($5, RSTART + 1, RLENGTH), part, "."); $5 = substr($5, RSTART + RLENGTH)
    if (!((part[2], "service/" part[1]) in exists)) note("missing-object", $4, "service/" part[1] " (" $2 "/" $3 ")") } }
  $1 == "needs" && $5 != "once" && !(($2, $5) in exists) && !(("-", $5) in exists) { note("missing-object", $4, $5 " (" $2 "/" $3 ")") }
  $1 != "pod" || stays { next }
  $5 == "/" { note("unmanaged", $4, $2 "/" $3) }
  $5 ~ /Set\// && $6 == "-ready" { split($5, part, "/"); owner = $2 "/" part[3]; if (owner in home && home[owner] != $4) spread[owner]; home[owner] = $4 }
  END {
    for (owner in home) if (!(owner in spread)) note("last-replica", home[owner], owner)
    for (key in required) if (!(key in created)) print "required-path", key, required[key]
    for (key in list) print key, list[key]
    print "done"
  }'
