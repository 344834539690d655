# super-admin.conf bypasses RBAC, so it still works when the binding of admin.conf is the fault.
k="$ROOT{path.super-admin-kubeconfig}"; [ -r "$k" ] || k="$ROOT{path.admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
clock; number NOW
stamp recent $((NOW - 900))
# Only the names of edited fields leave the node, never their values.
# shellcheck disable=SC2016
lines='{{ define "fields" }}{{ range $key, $below := . }}{{ if eq $key "f:env" }}{{ range $name, $_ := $below }} env={{ urlquery $name }}{{ end }}{{ else if $below }}{{ if eq $key "f:limits" "f:requests" "f:livenessProbe" "f:readinessProbe" "f:nodeSelector" }} {{ urlquery $key }}/{{ end }}{{ template "fields" $below }}{{ else }} {{ urlquery $key }}{{ end }}{{ end }}{{ end }}
{{- range .items }}{{ $it := . }}{{ $name := print .kind " " (or .metadata.namespace "") "/" .metadata.name }}
{{- if not .metadata.namespace }}{{ $name = print .kind " " (js .metadata.name) }}{{ end }}
{{- if eq .kind "ClusterRoleBinding" }}binding {{ js .metadata.name }} {{ js .roleRef.name }}{{ range .subjects }} {{ with .namespace }}system:serviceaccount:{{ js . }}:{{ end }}{{ js .name }}{{ end }}{{ println }}
{{- else if eq .kind "ClusterRole" }}role {{ js .metadata.name }}{{ range .metadata.managedFields }}{{ if not (eq .manager "kube-apiserver" "kubeadm") }}
  {{- range $field, $_ := .fieldsV1 }}{{ if eq $field "f:rules" }} edited{{ end }}{{ end }}{{ end }}{{ end }}{{ println }}
{{- else if eq .kind "LimitRange" }}{{ printf "- %v %.200q\n" $name (print .spec.limits) }}
{{- else if eq .kind "Namespace" }}{{ range $key, $value := .metadata.annotations }}{{ if eq $key "scheduler.alpha.kubernetes.io/node-selector" }}{{ printf "- %v node-selector=%q\n" $name $value }}{{ end }}{{ end }}
{{- else if eq .kind "Node" }}{{ if .spec.unschedulable }}{{ println "-" $name "cordoned" }}{{ end }}
  {{- range .spec.taints }}{{ printf "- %v taint=%v=%v:%v\n" $name .key (or .value "") .effect }}{{ end }}
{{- else if .webhooks }}{{ range .webhooks }}{{ printf "- %v webhook=%v %v\n" $name .name .failurePolicy }}{{ end }}
{{- else if eq $name "ConfigMap kube-system/coredns" }}{{ printf "corefile %v %q\n" .metadata.creationTimestamp .data.Corefile }}
{{- else if eq $name "ConfigMap kube-system/kube-proxy" }}- {{ $name }} keys={{ range $key, $_ := .data }}{{ $key }},{{ end }}{{ println }}
{{- else if eq $name "Service kube-system/kube-dns" }}{{ println "dns" .metadata.creationTimestamp }}
  {{- with .spec.internalTrafficPolicy }}{{ printf "- %v internalTrafficPolicy=%v\n" $name . }}{{ end }}
  {{- range $key, $value := .spec.selector }}{{ printf "wants selector %v=%v\n" $key $value }}{{ end }}
  {{- range .spec.ports }}{{ if eq (print .port) "53" }}{{ println "wants targetPort" .targetPort }}{{ println "serves" .protocol }}{{ end }}{{ end }}
  {{- range $key, $_ := .metadata.labels }}{{ if eq $key "service.kubernetes.io/service-proxy-name" }}{{ println "wants label" $key }}{{ end }}{{ end }}
{{- else if eq $name "Deployment kube-system/coredns" }}{{ range $key, $value := .spec.template.metadata.labels }}{{ printf "has %v=%v\n" $key $value }}{{ end }}
  {{- range .spec.template.spec.containers }}{{ range .ports }}{{ if ne (print .name) "metrics" }}{{ println "has" .containerPort .name }}{{ end }}{{ end }}{{ end }}
{{- end }}
{{- if and (eq $name "DaemonSet kube-system/kube-proxy" "Deployment kube-system/coredns") (ne (print .metadata.generation) "1") }}
  {{- range .metadata.managedFields }}{{ if eq .manager "kubeadm" }}{{ with $it.spec.template.spec }}template {{ $name }} hostNetwork={{ .hostNetwork }} dnsPolicy={{ .dnsPolicy }}
  {{- range .containers }}{{ range .volumeMounts }} mountPath={{ js .mountPath }}{{ end }}{{ range .env }} env={{ js .name }}{{ end }}
    {{- range .command }}{{ if eq (printf "%.8s" .) "--config" }} --config{{ end }}{{ end }}{{ range .args }}{{ if eq (printf "%.5s" .) "-conf" }} -conf{{ end }}{{ end }}
    {{- with .securityContext }} privileged={{ .privileged }}{{ with .capabilities }}{{ range .add }} capabilities.add={{ js . }}{{ end }}{{ end }}{{ end }}
  {{- end }}{{ println }}{{ end }}{{ end }}{{ end }}{{ end }}
{{- if eq .kind "Service" }}{{ range .spec.ports }}{{ if and (eq (print .port) "53") (eq .protocol "UDP") }}{{ println "resolver" $name $it.spec.clusterIP .targetPort }}{{ end }}{{ end }}
{{- else if eq .kind "ServiceAccount" }}{{ println "account" .metadata.name }}
{{- else if eq .kind "Deployment" "DaemonSet" }}{{ println "runs" $name (or .spec.template.spec.serviceAccountName "default") }}
  {{- if or .status.readyReplicas .status.numberReady }}pods {{ $name }} {{ range $key, $value := .spec.template.metadata.labels }}{{ $key }}={{ $value }} {{ end }}
    {{- range .spec.template.spec.containers }}{{ range .ports }}{{ .containerPort }} {{ end }}{{ end }}{{ println }}{{ end }}{{ end }}
{{- if eq .kind "Deployment" "DaemonSet" "ConfigMap" }}{{ range .metadata.managedFields }}
  {{- if and .time (gt (print .time) "'$recent'") (gt (printf "%.16v" .time) $it.metadata.creationTimestamp) (not .subresource) (not (eq .manager "kubeadm" "kube-apiserver" "kube-controller-manager" "kubectl-rollout")) }}
  {{- print .time " " $name " edited=" }}{{ template "fields" .fieldsV1 }}{{ println }}{{ end }}{{ end }}{{ end }}
{{- end }}'
q() { exec kubectl --kubeconfig "$k" --cache-dir=/dev/null --request-timeout=4s get -o "go-template=$lines" "$@"; }
objects=$(q -A clusterrolebindings,clusterroles,limitranges,namespaces,nodes,validatingwebhookconfigurations,mutatingwebhookconfigurations) ||
  incomplete failed clusterrolebindings || exit 1
system=$(q -n kube-system services,deployments,daemonsets,configmaps,serviceaccounts) || incomplete failed kube-system || exit 1
# The default bindings: https://kubernetes.io/docs/reference/access-authn-authz/rbac/#core-component-roles
printf '%s\n' "$objects" "$system" | awk '
  function expect(binding, role, subject, user) {
    if (!((role, subject) in bound)) print "- ClusterRoleBinding", binding, "unbound", user
    else if (!(role in roles) || roles[role]) print "- ClusterRole", role, "altered", user
  }
  # CoreDNS is Ready with any Corefile that it can parse.
  function servers(   count, line, word, i, j, port, listens, ports, plugin, zones, zone, text, root, cluster, block, forwards, shadow, name, stubs, scoped, domains, rewrites, header) {
    sub(/^[^"]*"/, "", corefile); gsub(/\\[tr]/, " ", corefile)
    count = split(corefile, line, /\\n/)
    for (i = 1; i <= count; i++) {
      sub(/#.*/, "", line[i]); split(line[i], word, " ")
      if (word[1] == "import" || line[i] ~ /[{][$%]/) return
      text = line[i]; gsub(/^ +|[ {]+$/, "", text)
      if (!depth && 1 in word) { header = text; root = word[1] ~ /^(dns:..)?\.(:|$)/; cluster = root || word[1] ~ /cluster/ }
      # The server block with the longest matching zone gets the query.
      if (!depth && 1 in word && !root) { name = word[1]; gsub(/^dns:..|\.?(:53)?$/, "", name); stubs[name] = text }
      if (word[1] == "kubernetes" && !root) scoped = 1
      if (depth == 1) block = word[1]
      if (word[1] ~ /^(forward|grpc|unbound)$/) forwards = 1
      if (root && word[1] == "forward" && word[2] == ".") for (j = 3; j in word; j++) if (word[j] != "{") print "- ConfigMap kube-system/coredns forward=" word[j]
      if (cluster && block == "kubernetes" && word[1] ~ /^(namespaces|(namespace_)?labels)$/ && text !~ / default( |$)/) print "- ConfigMap kube-system/coredns hides=" text
      # These plugins run before the kubernetes plugin, and answer for their whole zone. hosts can fall through instead.
      if (cluster && depth == 1 && text ~ /^(template [A-Z]+ (A|ANY)|hosts( [^ ]+)?)( \.| (svc.)?cluster.local.?)?$/) shadow = text
      if (text == "fallthrough" && block == "hosts") shadow = ""
      if (cluster && block == "acl" && word[1] ~ /^(block|drop)$/) print "- ConfigMap kube-system/coredns hides=acl " text
      if (root && text ~ /^bind (lo|127[0-9.]*)$/) print "- ConfigMap kube-system/coredns binds=" word[2]
      # A line that names a namespace can change the answers for its Services. The final argument of a rewrite is its result.
      name = text; gsub(/\\|\[|\]/, "", name); if (block == "rewrite") sub(/ [^ ]+$/, "", name)
      if (word[1] !~ /^(answer|log)$/ && match(name, /[-a-z0-9]+\.svc\./)) print "- ConfigMap kube-system/coredns overrides=" substr(name, RSTART, RLENGTH - 5), (depth > 1 ? block " entry " : "") text
      if (block == "kubernetes" && word[1] ~ /^(namespaces|(namespace_)?labels)$/) print "- ConfigMap kube-system/coredns overrides=ALL", text
      if (word[1] == "rewrite") zones = 2
      # Only a pattern that is literal, apart from its wildcards, is compared with the name that the tests query.
      if (cluster && block == "rewrite" && text ~ /^(rewrite (stop |continue )?)?name (suffix|substring|regex) /) {
        name = text; sub(/^.*name (suffix|substring|regex) /, "", name); sub(/ .*/, "", name); gsub(/[(][.][*+][)]|[\\$^]/, "", name)
        if (name != "") rewrites[name] = (depth > 1 ? "rewrite " : "") text
      }
      if (word[1] == "kubernetes") for (j = plugin = 2; j in word; j++) if (word[j] !~ /arpa|[{\/]/) { zones++; zone = word[j]; sub(/\.$/, "", zone); domains = domains ".svc." zone " " }
      if (word[1] == "kubernetes" && !cluster && match(zone, /[^.]+$/) && !index(header, substr(zone, RSTART)) && header !~ / \.(:| |$)/)
        print "- ConfigMap kube-system/coredns hides=" header " (a server block that does not cover " zone ")"
      if (!depth) for (j = 1; j in word; j++) if (word[j] ~ /[.a-z]/) {
        port = match(word[j], /:[0-9]+/) ? substr(word[j], RSTART + 1, RLENGTH - 1) : target
        listens[port]; ports = ports " " word[j]
      }
      depth += gsub(/[{]/, "", line[i]) - gsub(/[}]/, "", line[i])
      if (depth < 2 && shadow != "") { print "- ConfigMap kube-system/coredns hides=" shadow (block == "hosts" ? " (no fallthrough)" : ""); shadow = "" }
    }
    if (depth || count < 2) return
    if (!forwards) print "- ConfigMap kube-system/coredns forward=none"
    if (!plugin) print since, "ConfigMap kube-system/coredns unusable the kubernetes plugin is missing"
    else if (resolvers == 1 && target ~ /^[0-9]+$/ && target in has && !(target in listens)) print since, "ConfigMap kube-system/coredns unusable it listens on" ports ", not on port", target
    if (zones == 1 && zone != "") print "- ConfigMap kube-system/coredns zone=" zone
    for (name in rewrites) if (index("kubernetes.default.svc." zone ".", name)) print "- ConfigMap kube-system/coredns hides=" rewrites[name]
    for (name in stubs) if (!scoped && index(domains, "." name " ")) print "- ConfigMap kube-system/coredns hides=" stubs[name] " (a server block without the kubernetes plugin)"
  }
  # With a numeric targetPort, every selected pod becomes an endpoint.
  function is_foreign_backend(pods,   value, selected) {
    for (value in wants) if (wants[value] == "selector" && !(selected = index(pods, " " value " "))) return 0
    return selected && target ~ /^[0-9]+$/ && target in has && !index(pods, " " target " ")
  }
  $1 == "pods" { workloads[$2 " " $3] = $0 " "; next }
  $1 == "binding" { for (i = 4; i <= NF; i++) bound[$3, $i]; known[$3]; next }
  $1 == "role" { roles[$2] = NF > 2; known[$2]; next }
  $1 == "dns" { dns = $2 " Service kube-system/kube-dns unusable"; next }
  $1 == "corefile" {
    if (!/\\n *ready( :8181)? *(\\n|[{])/) print "- ConfigMap kube-system/coredns lacks ready 8181"
    if (!/\\n *health( :8080)? *(\\n|[{])/) print "- ConfigMap kube-system/coredns lacks health 8080"
    since = $2; corefile = $0
    next
  }
  $1 == "resolver" { resolvers++; resolver = $3 " clusterIP=" $4; target = $5; next }
  # managedFields does not record a removed field, so an edited add-on is compared with what kubeadm wrote.
  $1 == "template" {
    removed = ""
    for (i = split($2 == "DaemonSet" ? "hostNetwork=true privileged=true env=NODE_NAME mountPath=/var/lib/kube-proxy --config" \
      : "dnsPolicy=Default capabilities.add=NET_BIND_SERVICE mountPath=/etc/coredns -conf", usual, " "); i > 0; i--)
      if (!index($0, " " usual[i])) removed = removed " " usual[i]
    if (removed != "") print "-", $2, $3, "without" removed
    next
  }
  $1 == "account" { accounts[$2]; next }
  $1 == "runs" { runs[$3] = $4; if ($3 ~ /dns/ && $2 == "DaemonSet") cached = 1; next }
  $1 == "wants" { wants[$3] = $2; next }
  $1 == "serves" { serves[$2]; next }
  $1 == "has" { has[$2]; has[$3]; coredns = 1; next }
  NF { gsub(/ env=k%3A%7B%22name%22%3A%22/, " env."); gsub(/%22%7D| env=\./, ""); gsub(/ f%3A/, " "); gsub(/ (\.|k%3A[^ ]*)/, ""); gsub(/\/ /, "."); sub(/edited= /, "edited="); gsub(/map\[/, "["); print }
  END {
    account = "system:serviceaccount:kube-system:"
    expect("kubeadm:cluster-admins", "cluster-admin", "kubeadm:cluster-admins", "kubernetes-admin")
    expect("kubeadm:node-proxier", "system:node-proxier", account "kube-proxy", account "kube-proxy")
    expect("system:coredns", "system:coredns", account "coredns", account "coredns")
    expect("system:volume-scheduler", "system:volume-scheduler", "system:kube-scheduler", "system:kube-scheduler")
    for (role in known) {
      if (role ~ /^system:kube-(scheduler|controller-manager)$/) expect(role, role, role, role)
      if (role ~ /^system:controller:/) expect(role, role, account substr(role, 19), account substr(role, 19))
    }
    expect("kubeadm:node-autoapprove-bootstrap", (csr = "system:certificates.k8s.io:certificatesigningrequests:") "nodeclient", "system:bootstrappers:kubeadm:default-node-token", "system:bootstrappers")
    expect("kubeadm:node-autoapprove-certificate-rotation", csr "selfnodeclient", "system:nodes", "system:nodes")
    for (value in runs) if (!(runs[value] in accounts)) print "- ServiceAccount kube-system/" runs[value], "missing", value
    if (coredns) servers()
    if (coredns && since && !dns && !resolvers) print since, "Service kube-system/kube-dns unusable the Service does not exist"
    if (resolvers == 1 && !cached) print "- Service", resolver
    if (dns && coredns) for (value in wants) if (!(value in has)) print dns, wants[value], value
    for (value in workloads) if (resolvers == 1 && is_foreign_backend(workloads[value])) print dns, "selector also matches", value
    if (dns && !("UDP" in serves)) print dns, "ports: no 53/UDP"
  }'
