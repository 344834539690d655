k="$ROOT{path.admin-kubeconfig}"; [ -r "$k" ] || k="$ROOT{path.super-admin-kubeconfig}"
[ -r "$k" ] || na no-admin-kubeconfig
clock; number NOW
stamp recent $((NOW - 15))
# Lines that begin with "@" are input for calico_relations, and stay on the node.
# shellcheck disable=SC2016
lines='{{ define "labels" }},{{ range $key, $value := . }}{{ $key }}={{ $value }},{{ end }}{{ end }}
{{- range .items }}{{ $name := .metadata.name }}
{{- if eq .kind "Node" }}@node {{ $name }} {{ template "labels" .metadata.labels }} ,{{ range .status.addresses }}{{ if eq .type "InternalIP" }}{{ .address }},{{ end }}{{ end }}
  {{- range $key, $value := .metadata.annotations }}{{ if eq $key "projectcalico.org/IPv4Address" }} {{ js $value }}{{ end }}{{ end }}
{{- else if eq .kind "IPPool" }}{{ with .spec }}@pool {{ $name }} {{ .cidr }} {{ or .vxlanMode "Never" }} {{ or .ipipMode "Never" }} {{ or .natOutgoing false }} {{ if .disabled }}true{{ else if eq (or .assignmentMode "") "Manual" }}manual{{ else }}false{{ end }} {{ range .allowedUses }}{{ . }},{{ else }}Workload{{ end }} {{ or .nodeSelector "all()" }}{{ end }}
{{- else if eq .kind "IPAMBlock" }}@block {{ .spec.cidr }} {{ len (or .spec.unallocated "") }} {{ range .spec.attributes }}{{ with .secondary }}{{ if .pod }}p{{ end }}{{ end }}{{ end }}
{{- else if eq .kind "IPReservation" }}{{ range .spec.reservedCIDRs }}{{ println "@reserved" $name . }}{{ end }}
{{- else if eq .kind "BGPPeer" }}@peer {{ $name }} ;{{ or .spec.nodeSelector "all()" }};{{ or .spec.peerSelector "all()" }}
{{- else if eq .kind "BGPConfiguration" "FelixConfiguration" "ClusterInformation" }}{{ range $key, $value := .spec }}
  {{- if eq $key "nodeToNodeMeshEnabled" "vxlanEnabled" "ipipEnabled" "datastoreReady" }}{{ println "setting" $name $key $value }}{{ end }}{{ end }}
{{- else if eq .kind "Pod" }}{{ if and .spec.nodeName (not .metadata.deletionTimestamp) }}@agent {{ .spec.nodeName }}{{ end }}
{{- else if eq .kind "DaemonSet" }}agents {{ .status.numberReady }} of {{ .status.desiredNumberScheduled }}
{{- else if eq .kind "Deployment" }}typha {{ or .status.readyReplicas 0 }} of {{ .spec.replicas }} {{ .metadata.namespace }}{{ println }}@typha {{ template "labels" .spec.template.metadata.labels }}
{{- else if eq .kind "Service" }}@service {{ template "labels" .spec.selector }} ,{{ range .spec.ports }}{{ .name }},{{ end }}
{{- else if eq .kind "ConfigMap" }}@config {{ or .data.typha_service_name "none" }}
{{- else if eq .kind "Lease" }}{{ if and (eq $name "kube-controller-manager") (lt (print .spec.renewTime) "'$recent'") }}@stale{{ end }}
{{- else if eq .kind "Installation" }}installation {{ $name }}
{{- else if eq .kind "TigeraStatus" }}{{ range .status.conditions }}{{ if eq .status "True" }}{{ printf "tigerastatus %v %v %.400q\n" $name .type (print (or .reason "") ": " (or .message "")) }}{{ end }}{{ end }}
{{- end }}{{ println }}{{ end }}'
# A list fails as a whole if one of its kinds is not served. Nothing is concluded from a list that failed.
list() {
  what=$1; shift
  if { error=$(kubectl --kubeconfig "$k" --cache-dir=/dev/null --request-timeout=4s get -o "go-template=$lines" "$@" 2>&1 >&5); } 5>&1; then
    echo "listed $what"
  else
    case $error in *"doesn't have a resource type"*) ;; *) incomplete failed "$what" ;; esac
  fi
}
{use:calico-relations}
namespaces='kube-system calico-system'
for n in $namespaces; do for d in "$ROOT/var/log/pods/$n"_calico-node-*; do [ -d "$d" ] && namespaces=$n; done; done
g=crd.projectcalico.org
{
  list resources "nodes,ippools.$g,ipamblocks.$g,bgppeers.$g,bgpconfigurations.$g,felixconfigurations.$g,clusterinformations.$g"
  list reservations -n kube-system "ipreservations.$g,leases"
  for n in $namespaces; do
    list workloads -n "$n" --ignore-not-found daemonset/calico-node deployment/calico-typha service/calico-typha configmap/calico-config
    list pods -n "$n" pods -l k8s-app=calico-node
  done
  [ "$namespaces" = kube-system ] || list operator installations.operator.tigera.io,tigerastatuses.operator.tigera.io
} | calico_relations
