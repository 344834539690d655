# Quotas, taints and node affinity apply only to new pods, so a running pod may violate them.
# A new pod also lacks the labels that were added to the old one, and the hostPath data of its node.
# A sidecar may add its labels again, and a ReadWriteMany hostPath is usually a shared file system.
# shellcheck disable=SC2016
constraints='{{ define "selector" }}{{ range $key, $value := .matchLabels }} {{ $key }}=In=,{{ $value }},{{ end }}
  {{- range .matchExpressions }} {{ .key }}={{ .operator }}=,{{ range .values }}{{ urlquery . }},{{ end }}{{ end }}{{ end }}
{{- range .items }}{{ $name := print (or .metadata.namespace "-") " " .metadata.name }}
{{- if eq .kind "Node" }}node {{ $name }}{{ range $key, $value := .metadata.labels }}{{ println }}label {{ $name }} {{ $key }} {{ $value }}{{ end }}
  {{- range $key, $value := .status.allocatable }}{{ println }}allocatable {{ $name }} {{ urlquery $key }} {{ $value }}{{ end }}
  {{- range .status.addresses }}{{ println }}node-address {{ $name }} {{ urlquery .address }}{{ end }}
  {{- range .spec.taints }}{{ if and (eq .effect "NoSchedule" "NoExecute") (not (eq .key "node.kubernetes.io/unschedulable" "ToBeDeletedByClusterAutoscaler")) }}{{ println }}taint {{ $name }} {{ .key }}={{ or .value "" }}={{ .effect }}{{ end }}{{ end }}
{{- else if eq .kind "PodDisruptionBudget" }}{{ if ne (print .status.expectedPods) "0" }}budget {{ $name }} {{ print .status.disruptionsAllowed }}{{ with .spec.selector }}{{ template "selector" . }}{{ end }}{{ end }}
{{- else if eq .kind "ResourceQuota" }}{{ $used := and (not (or .spec.scopes .spec.scopeSelector)) .status.used }}{{ range $key, $hard := .status.hard }}{{ if $used }}{{ println "quota" $name $key (index $used $key) $hard }}{{ end }}{{ end }}
{{- else if eq .kind "Service" }}{{ range $key, $value := .spec.selector }}{{ println "selects" $name $key $value }}{{ end }}
  {{- if and .spec.selector (eq (print .spec.internalTrafficPolicy) "Local") }}node-local {{ $name }}{{ else if .spec.externalName }}external {{ $name }}{{ end }}
  {{- if and .spec.selector (eq (print .spec.externalTrafficPolicy) "Local") }}{{ range .spec.externalIPs }}{{ println }}local-address {{ $name }} {{ urlquery . }}{{ end }}{{ end }}
{{- else if eq .kind "Endpoints" }}{{ $writer := "-" }}{{ range .metadata.managedFields }}{{ $writer = urlquery .manager }}{{ end }}{{ range .subsets }}{{ range .addresses }}{{ with .targetRef }}{{ println "backend" $name (urlquery .name) }}{{ else }}{{ println "address" $name .ip $writer }}{{ end }}{{ end }}{{ end }}
{{- else if eq .kind "ValidatingWebhookConfiguration" "MutatingWebhookConfiguration" }}{{ range $hook := .webhooks }}{{ if and (eq .failurePolicy "Fail") (not .matchConditions) }}{{ with .clientConfig.service }}{{ $service := print (urlquery .namespace) " " (urlquery .name) }}
  {{- range $rule := $hook.rules }}{{ range .resources }}{{ if eq . "pods" }}{{ range $rule.operations }}{{ if eq . "CREATE" "*" }}webhook {{ $service }} {{ $hook.name }}
    {{- with $hook.namespaceSelector }}{{ template "selector" . }}{{ end }} |{{ with $hook.objectSelector }}{{ template "selector" . }}{{ end }}{{ println }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}
  {{- range $hook := .webhooks }}{{ if and (eq .failurePolicy "Fail") .clientConfig.service }}{{ range .rules }}{{ range .resources }}{{ if eq . "pods/eviction" "pods/binding" }}
    {{- with $hook.clientConfig.service }}{{ println "drain-webhook" (urlquery .namespace) (urlquery .name) $hook.name }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}
{{- else if eq .kind "Namespace" }}{{ $namespace := .metadata.name }}{{ range $key, $value := .metadata.labels }}{{ println "label" $namespace "-" $key $value }}{{ end }}
{{- else if eq .kind "StorageClass" }}class {{ $name }}
{{- else if eq .kind "PersistentVolume" }}{{ if not .spec.claimRef }}{{ println "class -" (urlquery .spec.storageClassName) }}{{ end }}{{ if and .spec.claimRef .spec.nodeAffinity }}volume {{ urlquery .spec.claimRef.namespace }} {{ urlquery .spec.claimRef.name }}
  {{- range .spec.nodeAffinity.required.nodeSelectorTerms }} |{{ template "selector" . }}{{ end }}{{ end }}
  {{- if and .spec.hostPath .spec.claimRef (not .spec.nodeAffinity) (eq (print .spec.accessModes) "[ReadWriteOnce]" "[ReadWriteOncePod]") }}unpinned {{ urlquery .spec.claimRef.namespace }} {{ urlquery .spec.claimRef.name }}{{ end }}
{{- else if eq .kind "PersistentVolumeClaim" }}{{ if .metadata.deletionTimestamp }}unusable {{ $name }} Terminating{{ else if eq (print .status.phase) "Lost" }}unusable {{ $name }} Lost{{ end }}
{{- else if and (eq .status.phase "Running") (not .metadata.deletionTimestamp) }}{{ $owner := "" }}{{ range .metadata.ownerReferences }}{{ $owner = .kind }}{{ end }}
  {{- range $key, $value := .metadata.labels }}{{ println "label" $name $key $value }}{{ end }}{{ println "running" $name .spec.nodeName (urlquery $owner) }}
  {{- range .spec.containers }}{{ range $key, $value := .resources.requests }}{{ println "request" $name (urlquery $key) $value }}{{ end }}{{ end }}{{ println "request" $name "pods 1" }}
  {{- with .spec.affinity }}{{ with .podAntiAffinity }}{{ range .requiredDuringSchedulingIgnoredDuringExecution }}{{ if and .labelSelector (not (or .namespaces .namespaceSelector)) }}apart {{ $name }}
    {{- range $field, $_ := . }}{{ if eq $field "namespaceSelector" }} *{{ end }}{{ end }}{{ template "selector" .labelSelector }}{{ println }}{{ end }}{{ end }}{{ end }}{{ end }}
  {{- if eq $owner "ReplicaSet" "StatefulSet" }}{{ range .metadata.finalizers }}{{ println "finalizer" $name . }}{{ end }}{{ range .spec.readinessGates }}{{ println "readinessGate" $name .conditionType }}{{ end }}
  {{- with .spec.affinity }}{{ with .podAffinity }}{{ range .requiredDuringSchedulingIgnoredDuringExecution }}{{ with .labelSelector }}beside {{ $name }}{{ template "selector" . }}{{ println }}{{ end }}{{ end }}{{ end }}{{ end }}
  {{- with .spec.securityContext }}{{ with .seccompProfile }}{{ with .localhostProfile }}{{ println "reads" $name (urlquery .) }}{{ end }}{{ end }}{{ end }}
  {{- range .spec.containers }}{{ with .securityContext }}{{ with .seccompProfile }}{{ with .localhostProfile }}{{ println "reads" $name (urlquery .) }}{{ end }}{{ end }}{{ end }}{{ end }}
  {{- range .spec.volumes }}{{ with .persistentVolumeClaim }}{{ println "claim" $name (urlquery .claimName) }}{{ end }}
    {{- with .ephemeral }}{{ with .volumeClaimTemplate.spec.storageClassName }}{{ println "provisions" $name (urlquery .) }}{{ end }}{{ end }}{{ end }}
  {{- if ne .spec.schedulerName "default-scheduler" }}{{ println "scheduler" $name (urlquery .spec.schedulerName) }}{{ end }}
  {{- if not .spec.hostNetwork }}{{ println "ip" $name .status.podIP }}{{ end }}{{ range .spec.containers }}{{ range .ports }}{{ with .hostPort }}{{ println "port" $name . }}{{ end }}{{ end }}{{ end }}{{ $pod := . }}
  {{- range $volume := .spec.volumes }}{{ if .hostPath }}{{ range $pod.spec.containers }}{{ range .volumeMounts }}
    {{- if eq .name $volume.name }}{{ if .readOnly }}reads {{ else }}writes {{ end }}{{ println $name (urlquery $volume.hostPath.path) }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}
  {{- range .metadata.managedFields }}{{ if and (eq (printf "%.7v" .manager) "kubectl") .fieldsV1 }}{{ range $field, $_ := index .fieldsV1 "f:spec" }}{{ if eq $field "f:containers" "f:tolerations" }}{{ println "patched" $name (slice $field 2) }}{{ end }}{{ end }}{{ end }}{{ end }}
  {{- $labels := .metadata.labels }}{{ $alone := eq (len .spec.containers) 1 }}{{ range .metadata.managedFields }}{{ if and $alone (eq (printf "%.7v" .manager) "kubectl") .fieldsV1 }}{{ with index .fieldsV1 "f:metadata" }}
    {{- range $field, $_ := index . "f:labels" }}{{ range $key, $value := $labels }}{{ if eq $field (print "f:" $key) }}labeled {{ $name }} {{ $key }} {{ $value }}{{ println }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}
  {{- range .metadata.managedFields }}{{ with .fieldsV1 }}{{ range $field, $_ := index . "f:spec" }}{{ if eq $field "f:nodeName" }}{{ println "pinned" $name }}{{ end }}{{ end }}{{ end }}{{ end }}
  {{- range .spec.tolerations }}tolerates {{ $name }} {{ or .key "*" }}={{ if eq (print .operator) "Exists" }}*{{ else }}{{ or .value "" }}{{ end }}={{ or .effect "*" }}{{ println }}{{ end }}
  {{- "" }}pod {{ $name }} {{ .spec.nodeName }}{{ range $key, $value := .spec.nodeSelector }} {{ $key }}=In=,{{ $value }},{{ end }}
  {{- range .spec.topologySpreadConstraints }}{{ if eq .whenUnsatisfiable "DoNotSchedule" }} {{ js .topologyKey }}=Exists=,{{ end }}{{ end }}
  {{- with .spec.affinity }}{{ with .nodeAffinity }}{{ with .requiredDuringSchedulingIgnoredDuringExecution }}{{ range .nodeSelectorTerms }} |
    {{- range .matchFields }} @name={{ .operator }}=,{{ range .values }}{{ urlquery . }},{{ end }}{{ end }}
    {{- template "selector" . }}{{ end }}{{ end }}{{ end }}{{ end }}
{{- end }}{{ end }}{{ println }}{{ end }}'
constraints=$(for kind in validatingwebhookconfigurations,mutatingwebhookconfigurations,endpoints,namespaces,nodes,services,poddisruptionbudgets,resourcequotas,storageclasses,persistentvolumes,persistentvolumeclaims pods; do get "$kind" -A --show-managed-fields -o go-template="$constraints" || exit; done) || exit
# shellcheck disable=SC2034 # cluster.sh reads it
placement=$(printf '%s\n' "$constraints" | awk -v profiles="$(grep -hs -e --config= {path.manifests}/kube-scheduler.yaml || [ -e {path.manifests}/kube-scheduler.yaml ] || echo unknown)" '
  function amount(text) { return text * (text ~ /m$/ ? 0.001 : match(text, /[kKMGTP]/) ? (text ~ /i$/ ? 1024 : 1000) ^ index("KMGTP", toupper(substr(text, RSTART, 1))) : 1) }
  function satisfies(object, terms,    n, list, term, listed) {
    for (n = split(terms, list, " "); n; n--) if (split(list[n], term, "=") == 3 && term[2] !~ /^[GL]t/) {
      listed = ((object, term[1]) in label) && (term[2] ~ /Exist/ || index(term[3], "," label[object, term[1]] ","))
      if (listed == (term[2] ~ /Not/)) { unmet = term[1]; return 0 }
    }
    return 1
  }
  function is_selected(owner, terms) { return index(owner, $2 "/") == 1 && satisfies($2 "/" $3, terms) }
  function tolerates(taint,    n, i, list, wanted, given) {
    split(taint, wanted, "=")
    for (n = split(tolerations[$2, $3], list, " "); n; n--) {
      for (i = split(list[n], given, "="); i && (given[i] == "*" || given[i] == wanted[i]); i--);
      if (!i) return 1
    }
  }
  function allows(node, terms,    n, list) { for (n = split(terms, list, "|"); n > 1; n--) if (satisfies(node, list[n])) return 1; return !index(terms, "|") }
  function obstacle(node,    n, list) {
    for (n = split(taints[node], list, " "); n; n--) if (!tolerates(list[n])) { sub(/=.*/, "", list[n]); return "taint " list[n] }
    split($0, list, "|")
    if (!satisfies(node, list[1])) return "nodeSelector " unmet
    return !allows(node, $0) ? "nodeAffinity " unmet : !allows(node, bound[$2, $3]) ? "persistentvolume nodeAffinity " unmet : ""
  }
  # First fit, with one node drained at a time. Returns the resource that is short.
  function place(    node, name, short, fits) {
    for (node in taints) if (node != $4 && obstacle(node) == "") {
      if (!(fits = !(($2 "/" $3, node) in repelled))) short = "podAntiAffinity"
      for (name in resources) if (request[$2, $3, name] && request[$2, $3, name] > free[node, name] - taken[$4, node, name]) { fits = 0; short = name }
      if (fits) { for (name in resources) taken[$4, node, name] += request[$2, $3, name]; return "" }
    }
    sub(/%2F/, "/", short)
    return short
  }
  function report(reason, kind) { if (!said[running[$2 "/" $3], $2, reason]++) print "note", (kind ? kind : "irreplaceable"), running[$2 "/" $3], $2 "/" $3, "(" reason ")" }
  $1 == "node" { taints[$3] = ""; label[$3, "@name"] = $3 }
  $1 == "label" { label[$2 == "-" ? $3 : $2 "/" $3, $4] = $5 }
  $1 == "running" { running[$2 "/" $3] = $4; members[$2] = members[$2] " " $2 "/" $3; members["*"] = members["*"] " " $2 "/" $3 }
  $1 == "budget" { budgets[$2 "/" $3] = $0; allowed[$2 "/" $3] = $4 }
  # The eviction API also rejects a pod that has two budgets.
  $1 == "running" && $5 !~ /^(DaemonSet|Node)$/ {
    matches = 0
    for (name in budgets) if (is_selected(name, budgets[name]) && (++matches > 1 || allowed[name] == 0)) print "note budget", $4, name
  }
  $1 == "running" && $5 !~ /^(DaemonSet|Node|ReplicaSet|StatefulSet|Job|ReplicationController)?$/ { report("controller of " $5, "unverified") }
  $1 == "node-local" { node_local[$2 "/" $3] = selector[$2, $3] }
  $1 == "running" { for (name in node_local) if (is_selected(name, node_local[name])) served[name, $4] }
  $1 == "node-address" { holder[$4] = $3 }
  $1 == "local-address" && $4 in holder { exposed[$2, holder[$4], $3] }
  $1 == "allocatable" { free[$3, $4] = amount($5); if (amount($5) >= largest[$4] + 0) largest[$4] = amount($5) }
  $1 == "request" { resources[$4]; request[$2, $3, $4] += amount($5); free[running[$2 "/" $3], $4] -= amount($5) }
  $1 == "apart" { anti_affinities[$0] }
  $1 == "beside" { affinities[$0] }
  $1 ~ /^(finalizer|readinessGate)$/ { report($1 " " $4, "unverified") }
  # A host port is a resource that each node has once.
  $1 == "port" {
    if (!((name = "hostPort " $4) in resources)) for (node in taints) free[node, name] = 1
    resources[name]; request[$2, $3, name] = 1; free[running[$2 "/" $3], name] = 0
  }
  # The clients of add-ons, such as Typha, find them through the API.
  $1 == "port" && $2 !~ /-(system|operator)$|ceph|cilium|cert-manager/ { users[$4]++; published[$2, $3] = $4 }
  $1 == "volume" { pv = $0; sub(/^[^|]*/, "", pv); volumes[$2, $3] = pv }
  $1 == "claim" && ($2, $4) in volumes { bound[$2, $3] = volumes[$2, $4] }
  $1 == "taint" { taints[$3] = taints[$3] " " $4 }
  $1 == "tolerates" { tolerations[$2, $3] = tolerations[$2, $3] " " $4 }
  $1 == "pinned" { pinned[$2, $3] }
  $1 == "class" { classes[$3] }
  $1 == "provisions" && !($4 in classes) { report("ephemeral volume, storageclass/" $4 " not found") }
  # A kube-scheduler configuration file can define further scheduler names.
  $1 == "scheduler" && profiles == "" { scheduled[$0] }
  $1 == "unusable" { unusable[$2, $3] = $4 }
  $1 == "claim" && ($2, $4) in unusable { report("persistentvolumeclaim/" $4 " " unusable[$2, $4]) }
  $1 == "quota" && $4 ~ /(pods|cpu|memory|ephemeral-storage)$/ && amount($5) > amount($6) { exceeded[$2] = "resourcequota/" $3 " " $4 " " $5 " > " $6 }
  $1 == "selects" { service[$2, $4, $5] = $3; selector[$2, $3] = selector[$2, $3] " " $4 "=In=," $5 "," }
  $1 == "labeled" && ($2, $4, $5) in service && satisfies($2 "/" $3, selector[$2, service[$2, $4, $5]]) { report("label " $4 "=" $5 ", service/" service[$2, $4, $5], "left-behind") }
  $1 == "unpinned" { unpinned[$2, $3] }
  $1 == "claim" && ($2, $4) in unpinned { local[$2, $3] = "persistentvolumeclaim/" $4 }
  $1 == "writes" && gsub(/%2F/, "/", $4) && $4 !~ /^\/($|(proc|sys|dev|run|tmp|etc|usr|lib|var\/(run|log|tmp|lib\/(docker|containerd|calico|rook)))(\/|$))|kubelet|plugins|cni|sock|\/logs?(\/|$)|cache|nfs|ceph|gluster|share/ { local[$2, $3] = $4 }
  $1 ~ /^(reads|writes)$/ { gsub(/%2F/, "/", $4); if ($4 !~ /^\/($|proc|sys|dev|run|usr\/share|lib|tmp|var\/(run|log|lib\/kubelet)|etc\/(ssl|pki|localtime|machine-id|os-release|kubernetes))/) file[$2, $3] = $4 }
  $1 == "patched" { report("spec." $4, "left-behind") }
  $1 == "address" && $5 ~ /^kubectl|^helm/ { endpoints[$2, $4] = $3 }
  $1 == "ip" && ($2, $4) in endpoints { report($4 ", endpoints/" endpoints[$2, $4], "left-behind") }
  $1 == "drain-webhook" { unserved[$2, $3] = $4 }
  $1 ~ /^(backend|address|external)$/ { delete unserved[$2, $3] }
  $1 == "webhook" { webhook[$2, $3] = $4; scope[$4] = $0 }
  $1 == "backend" && ($2, $3) in webhook { serves[$2, $4] = webhook[$2, $3]; backends[webhook[$2, $3]]++ }
  $1 != "pod" { next }
  # A webhook that must admit its own pods cannot return once the drain has stopped all of them.
  ($2, $3) in serves && ++drained[serves[$2, $3], $4] == backends[serves[$2, $3]] {
    split(scope[serves[$2, $3]], word, "|")
    if (satisfies($2 "/-", word[1]) && satisfies($2 "/" $3, word[2])) report("webhook " serves[$2, $3])
  }
  { for (name in largest) if (request[$2, $3, name] > largest[name]) { sub(/%2F/, "/", name); report("no node has enough " name); next } }
  $2 in exceeded { report(exceeded[$2]) }
  ($2, $3) in pinned { next }
  { movable = 0; for (node in taints) if (node != $4 && obstacle(node) == "") { movable = 1; break } }
  # The replacement of such a pod stays Pending during the drain, so its share of the budget does not return.
  !movable { for (name in budgets) if (is_selected(name, budgets[name]) && ++spent[name, $4] > allowed[name] + 0) print "note budget", $4, name }
  !movable { if (obstacle($4) != "") report(obstacle($4)); next }
  ($2, $3) in local { report("hostPath " local[$2, $3], "left-behind") }
  ($2, $3) in file { report(file[$2, $3], "unverified") }
  # The address of a node serves such a Service only while its pod stays there.
  { for (row in exposed) if (split(row, word, SUBSEP) && word[1] == $2 && word[2] == $4 && satisfies($2 "/" $3, selector[$2, word[3]])) report("externalTrafficPolicy Local, service/" word[3], "left-behind") }
  { moving[++moved] = $0 }
  END {
    # Anti-affinity applies in both directions. Each topology domain includes the node of the pod.
    for (row in anti_affinities) {
      $0 = row
      for (n = split(members[$4 == "*" ? $4 : $2], word, " "); n; n--) if (satisfies(word[n], row)) { repelled[word[n], running[$2 "/" $3]]; repelled[$2 "/" $3, running[word[n]]] }
    }
    for (row = 1; row <= moved; row++) {
      $0 = moving[row]
      # With several replicas, clients probably use a load balancer.
      if (users[published[$2, $3]] == 1) report("hostPort " published[$2, $3], "left-behind")
      if ((lacking = place()) != "") report(lacking, "no-capacity")
    }
    for (row in unserved) print "note dead-webhook -", unserved[row]
    for (row in served) {
      split(row, word, SUBSEP)
      for (node in taints) if (taints[node] == "" && !((word[1], node) in served)) print "note local-service", word[2], word[1]
    }
    for (row in scheduled) {
      $0 = row; split($4, word, "-"); found = ($2, $3) in pinned
      for (pod in running) if (index(pod, word[1]) || (pod ~ /scheduler/ && pod !~ /^kube-system\/kube-scheduler-/)) found = 1
      if (!found) report("schedulerName " $4 ", no such scheduler pod")
    }
    for (row in affinities) { $0 = row; found = 0; for (pod in running) if (found = satisfies(pod, row)) break; if (!found) report("podAffinity " unmet) }
  }') || exit
