# relations: a filter for faults between objects, which no status reports. $related is the template for its input lines, "@KIND
# NAMESPACE NAME ..."; other lines pass through. A result with a time is a failure. One with "-" can also be intended, and only
# explains the error of a client.
# shellcheck disable=SC2016,SC2034
related='{{ define "labels" }}{{ range $key, $value := . }}{{ urlquery $key }}={{ urlquery $value }},{{ else }},{{ end }}{{ end }}
{{- printf "@%v %v %v %v " .kind (or .metadata.namespace "-") (urlquery .metadata.name) .metadata.creationTimestamp }}
{{- if eq .kind "Pod" }}{{ template "labels" .metadata.labels }} {{ or .spec.nodeName "-" }} {{ .status.phase }}
  {{- if not .metadata.deletionTimestamp }}{{ range .status.conditions }}{{ if eq .type "Ready" }}{{ urlquery .status }}{{ end }}{{ end }}{{ end }}
  {{- range $key, $list := .spec }}{{ if eq $key "containers" "initContainers" }}{{ range $list }}
    {{- range .ports }} {{ .containerPort }}/{{ .protocol }}/{{ or .name "" }}{{ end }}
    {{- with or .readinessProbe .livenessProbe }}{{ with or .httpGet .tcpSocket }} probe/{{ .port }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}
  {{- if eq .status.phase "Pending" "Running" }}{{ $shared := or .spec.hostNetwork false }}{{ range .status.podIPs }}{{ printf "\n@podIP %v %v" .ip $shared }}{{ end }}{{ end }}
{{- else if eq .kind "EndpointSlice" }}{{ $slice := . }}{{ with .metadata.labels }}{{ $service := index . "kubernetes.io/service-name" }}
  {{- if and $service (ne (print (index . "endpointslice.kubernetes.io/managed-by")) "endpointslice-controller.k8s.io") (eq $slice.addressType "IPv4") }}{{ $service }}
    {{- range $slice.endpoints }}{{ $ready := true }}{{ with .conditions }}{{ $ready = ne (print .ready) "false" }}{{ end }}
      {{- if $ready }}{{ range .addresses }} {{ . }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}
{{- else if eq .kind "Service" }}{{ template "labels" .spec.selector }} {{ or .spec.clusterIP "None" }} ,
  {{- with .spec.externalName }}externalName={{ urlquery . }},{{ end }}{{ if eq (print .spec.internalTrafficPolicy) "Local" }}internalTrafficPolicy=Local,{{ end }}
  {{- range $key, $value := .metadata.labels }}{{ if eq $key "service.kubernetes.io/service-proxy-name" }}{{ $key }}={{ $value }},{{ end }}{{ end }}
  {{- range .spec.ports }} {{ .targetPort }}/{{ .protocol }}{{ end }}{{ $service := . }}
  {{- range .spec.ports }}{{ if and $service.spec.selector (ne (print .port) (print .targetPort)) }}
    {{- printf "\n@mapping %v %v - " $service.metadata.namespace $service.metadata.name }}{{ template "labels" $service.spec.selector }} {{ .port }}/{{ .protocol }} {{ .targetPort }}/{{ .protocol }}{{ end }}{{ end }}
  {{- range $address := .spec.externalIPs }}{{ range $port := $service.spec.ports }}{{ with $service.metadata }}
    {{- printf "\n@externalIP %v %v %v %v %v/%v" .namespace .name .creationTimestamp $address $port.port $port.protocol }}{{ end }}{{ end }}{{ end }}
{{- else if eq .kind "Deployment" "StatefulSet" "DaemonSet" }}{{ template "labels" .spec.template.metadata.labels }} {{ or .spec.template.spec.nodeName "-" }} {{ or .spec.replicas 0 }} {{ urlquery (or .spec.serviceName "") }}
{{- else if eq .kind "Node" }}{{ or .spec.unschedulable false }} 10250
  {{- range $key, $_ := .metadata.labels }}{{ if eq $key "node-role.kubernetes.io/control-plane" }}|6443|2379|2380{{ end }}{{ end }}
  {{- range .status.addresses }}{{ if eq .type "InternalIP" }} {{ js .address }}{{ end }}{{ end }}
  {{- range .spec.podCIDRs }}{{ printf "\n@podCIDR %v" . }}{{ end }}
{{- else if eq .kind "NetworkPolicy" }}{{ with .spec.podSelector }}{{ template "labels" .matchLabels }}{{ if .matchExpressions }} any{{ end }}{{ else }},{{ end }}
  {{- range .spec.ingress }}{{ range .ports }} {{ if and .port (not .endPort) }}{{ .port }}/{{ .protocol }}{{ else }}any{{ end }}{{ else }} any{{ end }}{{ end }}
{{- else if eq .kind "Job" }}{{ or .status.succeeded 0 }} {{ or .status.failed 0 }} {{ or .spec.backoffLimit 0 }}
{{- else if and (eq .kind "PodDisruptionBudget") .spec.selector }}{{ if not (or .status.disruptionsAllowed .spec.selector.matchExpressions) }}
  {{- template "labels" .spec.selector.matchLabels }} {{ .status.desiredHealthy }} {{ .status.expectedPods }}
  {{- range $key, $value := .spec }}{{ if eq $key "minAvailable" "maxUnavailable" }} {{ $key }}={{ $value }}{{ end }}{{ end }}{{ end }}
{{- end }}{{ println }}'
relations() {
  awk '
    function selects(selector, labels,   list, i) {
      for (i = split(selector, list, ",") - 1; i > 0; i--) if (!index("," labels, "," list[i] ",")) return 0
      return 1
    }
    function plain(text) { gsub(/^[, ]|,$/, "", text); gsub(/%2F/, "/", text); return substr(text, 1, 160) }
    function say(certain, text) {
      if (certain || (troubled && ++hints[text ~ /^outside/] <= 60)) print certain ? $4 : "-", "Service", $2 "/" $3, $6, text
    }
    function pod(   p, i, port) {
      p = $2 SUBSEP (++pods[$2])
      current = $7 == "RunningTrue" ? $2 "/" $3 : ""; host = $6
      name[p] = $3; labels[p] = $5; node[p] = $6; ready[p] = $7 == "RunningTrue"
      if ($7 ~ /^(Running|Pending|Failed)False/) troubled = failing[$2] = 1
      unready[p] = $7 ~ /^(Running|Pending)False/
      for (i = 8; i <= NF; i++) {
        split($i, port, "/")
        if (port[1] == "probe") { if ((p, port[2] "/TCP") in declared && !((p, port[2]) in auxiliary)) serving[p]; continue }
        declared[p, port[1] "/" port[2]]; declared[p, port[3] "/" port[2]]; ports[p] = ports[p] " " port[1] "/" port[2] (port[3] == "" ? "" : "(" port[3] ")")
        if (port[3] ~ /health|metric|admin|manage|probe|status/) { auxiliary[p, port[1]]; auxiliary[p, port[3]] }
      }
    }
    function fits(p,   i) { for (i = 8; i <= NF; i++) if ((p, $i) in declared) return 1 }
    function is_namesake(p) { return name[p] ~ "^" $3 "(-[b-df-hj-np-tv-z0-9]+)*$" }
    function without_selector(   i, p) {
      if ($6 ~ /^[0-9.]+$/ && $7 == "," && !(($2, $3) in sliced)) for (i = 1; i <= pods[$2]; i++) if (ready[p = $2 SUBSEP i] && !(p in selected) && is_namesake(p)) {
        say(1, "unusable no selector and no EndpointSlice; " name[p] " has labels " plain(labels[p]))
        return
      }
    }
    # A Service without pods is common. It is a mistake if its own pods are running, and no Service selects them.
    function unmatched(   i, p, meant, list) {
      for (i = split(templates[$2], list, " "); i > 0; i--) if (selects($5, list[i])) {
        if (($2, list[i]) in stopped) say(0, "unusable " stopped[$2, list[i]] " replicas=0")
        return
      }
      if ("deployments" in cut) return
      for (i = 1; i <= pods[$2]; i++) {
        p = $2 SUBSEP i
        if (ready[p] && !(p in selected) && (is_namesake(p) || (!meant && services[$2] == 1 && fits(p)))) meant = p
      }
      say(meant != "", "unusable selector " plain($5) " matches no pod" (meant ? "; " name[meant] " has labels " plain(labels[meant]) : ""))
    }
    # kube-proxy leaves a labeled Service to the proxy that the label names.
    function lacks_proxy(   p, proxy) {
      proxy = $7
      if (!sub(/.*\/service-proxy-name=/, "", proxy) || $6 == "None") return 0
      for (p in name) if (ready[p] && plain(proxy) != "" && index(name[p], plain(proxy))) return 0
      return 1
    }
    function service(   i, p, backend, matched, fitting, targets, waiting) {
      if ($7 != ",") say(0, "unusable " plain($7))
      if (lacks_proxy()) print "- NoProxy", $2 "/" $3
      for (i in failing) if (!((i, $3) in address)) say(0, "outside " i)
      if ($5 == ",") return without_selector()
      for (i = 1; i <= pods[$2]; i++) if (selects($5, labels[p = $2 SUBSEP i])) { matched = 1; fitting += fits(p); waiting += unready[p]; if (ready[p]) backend = p }
      if (!matched) unmatched()
      if (waiting && !backend && $6 != "None") print "- NoEndpoints", $2 "/" $3
      if (!backend || $6 == "None") return
      for (i = 8; i <= NF; i++) targets = targets " " $i
      # A numeric port need not be declared, so it takes a probe to show that the pod serves on another one.
      i = !fitting && (targets !~ / [0-9]+\// || (backend in serving && selected[backend] == 1))
      say(i, (i ? "unusable" : "forwards") " targetPort" targets (fitting || ports[backend] == "" ? "" : ", but " name[backend] " has containerPort" ports[backend]))
    }
    # A policy sees a packet after the Service has replaced its port. Named ports, ranges and expressions may allow anything.
    function mapping(   i, j, p, rule, mistaken) {
      for (i = 1; i <= pods[$2]; i++) if (ready[p = $2 SUBSEP i] && selects($5, labels[p])) for (j = 1; j <= policies[$2]; j++) {
        split(policy[$2, j], rule, " ")
        if (rule[5] != "," && !selects(rule[5], labels[p])) continue
        if (allowed[$2, j] ~ /[a-z]/ || index(allowed[$2, j], " " $7) || (p, $6) in declared) return
        if (rule[5] != "," && index(allowed[$2, j], " " $6)) mistaken = rule[3]
      }
      if (mistaken != "") print "- NetworkPolicy", $2 "/" mistaken, "service=" $3, "port=" $6, "targetPort=" $7
    }
    function numeric(text,   byte) { split(text, byte, /[.\/]/); return ((byte[1] * 256 + byte[2]) * 256 + byte[3]) * 256 + byte[4] }
    # No controller removes a deleted pod from a restored or handwritten slice. An address outside the pod ranges can be a
    # server elsewhere, and the first two of a range belong to its node.
    function slice(   i, first, stale) {
      for (i = 6; i <= NF; i++) if (!($i in used)) for (first in ranges) {
        if (numeric($i) > numeric(first) + 1 && numeric($i) < numeric(first) + ranges[first]) stale = stale " " $i
      }
      if (stale != "" && ($2, $5) in address) print $4, "Service", $2 "/" $5, address[$2, $5], "unusable EndpointSlice", $3, "lists addresses of no pod:", plain(stale)
    }
    function workload() {
      if ($6 != "-" && $7) print (($6 in cordoned) ? "-" : $4), substr($1, 2), $2 "/" $3, "nodeName=" $6
      if (NF > 7 && troubled && (!(($2, $8) in address) || address[$2, $8] != "None")) print "- StatefulSet", $2 "/" $3, "serviceName=" $8
    }
    function budget(   i, p) {
      for (i = 1; i <= pods[$2]; i++) if (selects($5, labels[p = $2 SUBSEP i]) && ready[p] && node[p] in cordoned && cordoned[node[p]]) {
        print $4, "PodDisruptionBudget", $2 "/" $3, "holds=" node[p], $8, "pods=" $7
        return
      }
    }
    !/^@/ { print; next }
    $1 == "@cut" { cut[$2]; next }
    $1 == "@Pod" { pod(); next }
    $1 == "@podIP" {
      if (current != "" && $3 == "false") { if ($2 in holder) print "- DuplicateIP", host, $2, "(" holder[$2] ", " current ")"; holder[$2] = current }
      used[$2]; next
    }
    $1 == "@podCIDR" { if (split($2, cidr, "/") == 2 && !/:/) ranges[cidr[1]] = 2 ^ (32 - cidr[2]); next }
    $1 == "@Node" { cordoned[$3] = $5 == "true"; for (n = 7; n <= NF; n++) { owner[$n] = $3; reserved[$n] = "^(" $6 ")/TCP" } }
    $1 == "@externalIP" && $5 in owner && $6 ~ reserved[$5] { print $4, "ExternalIP", $2 "/" $3, owner[$5], $5, $6 }
    $1 == "@externalIP" && $6 == "53/UDP" { print "- Nameserver", $2 "/" $3, $5 }
    $1 == "@NetworkPolicy" { policy[$2, ++policies[$2]] = $0; for (n = 6; n <= NF; n++) allowed[$2, policies[$2]] = allowed[$2, policies[$2]] " " $n }
    $1 == "@EndpointSlice" { prefix = $3; sub(/-[^-]*$/, "", prefix); sliced[$2, NF > 4 ? $5 : prefix] }
    $1 == "@Job" && !$5 && ($6 > 1 || $6 > $7) { failed[$2, $3] = 1 }
    # Pods are listed before Services.
    $1 == "@Service" { address[$2, $3] = $6; services[$2]++; for (n = 1; n <= pods[$2]; n++) if (selects($5, labels[$2, n])) selected[$2, n]++ }
    $1 ~ /^@(Deployment|StatefulSet|DaemonSet)$/ { templates[$2] = templates[$2] " " $5; if (!$7 && $1 != "@DaemonSet") stopped[$2, $5] = substr($1, 2) " " $3 }
    { rows[++count] = $0 }
    END {
      for (n = 1; n <= count; n++) {
        $0 = rows[n]
        if ($1 == "@attempt" && failed[$2, $3] && / brief=true /) { failed[$2, $3] = 0; sub(/^[^ ]+ [^ ]+ [^ ]+ /, ""); print }
        else if ("pods" in cut || "nodes" in cut) continue   # the rest concludes from what is not listed
        else if ($1 == "@Service" && $2 != "kube-system" && $3 != "kubernetes") service()
        else if ($1 ~ /^@(Deployment|StatefulSet)$/) workload()
        else if ($1 == "@EndpointSlice") slice()
        else if ($1 == "@mapping" && $7 ~ /^[0-9]+\//) mapping()
        else if ($1 == "@PodDisruptionBudget" && NF > 7 && $6 >= $7) budget()
      }
    }'
}
