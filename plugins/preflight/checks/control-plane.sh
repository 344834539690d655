[ -z "$ROOT" ] || na recorded-node
[ -f "$ROOT{path.manifests}/kube-apiserver.yaml" ] || na no-control-plane
get() { kubectl --cache-dir=/dev/null --kubeconfig "$ROOT{path.admin-kubeconfig}" --request-timeout=10s -n kube-system get "$@"; }
data() { get configmap "$1" --ignore-not-found -o "jsonpath={.data.$2}" || incomplete failed "$1"; }
configuration=$(get configmap kubeadm-config -o 'jsonpath={.data.ClusterConfiguration}') || exit
printf '%s\n' "$configuration" | awk '/^[a-z]/ { key = $1 } /^apiVersion:/ || key == "featureGates:" { print "kubeadm", $0 }'
# `kubeadm upgrade diff` omits etcd. The defaults are from cmd/kubeadm/app/phases/etcd/local.go.
[ ! -f "$ROOT{path.manifests}/etcd.yaml" ] || printf '%s\n' "$configuration" | awk '
  { gsub(/["\047]/, "") }
  NR == FNR {
    if (/^[a-z]/) key = $1
    if (/^    [a-z]/) field = $1
    if (key == "etcd:" && field == "extraArgs:" && $1 != field && $1 != "value:") pending[$1 == "-" ? $3 ":" : $1]
    if (key == "etcd:") { sub(/^ *- /, ""); if ($1 == "name:") name = $2 ":"; else saved[$1 == "value:" ? name : $1] = $2 }
    next
  }
  /^  volumes:/ { volumes = 1 }
  volumes && $1 == "path:" && $2 != saved["dataDir:"] && $2 != "{path.etcd-pki}" { print "etcd-edit hostPath", $2 }
  $1 != "-" || $2 !~ /^--/ { next }
  { name = value = substr($2, 3); sub(/=.*/, ":", name); sub(/^[^=]*=/, "", value) }
  { delete pending[name] }
  END { for (name in pending) print "etcd-edit --" name " <none>" }
  name == "data-dir:" { name = "dataDir:" }
  name in saved { if (saved[name] != value) print "etcd-edit", $2; next }
  value ~ /0\.0\.0\.0/ || (name ~ /-file:/ && index(value, "{path.etcd-pki}/") != 1) { print "etcd-edit", $2; next }
  name ~ /^(name|(listen|advertise)-(client|peer)-urls|initial-(advertise-peer-urls|cluster|cluster-state)|(peer-)?(cert|key|trusted-ca)-file):/ { next }
  $2 !~ /(client-cert-auth=true|snapshot-count=10000|metrics-urls=http:..(127.0.0.1|.::1.):2381|corrupt-check=true|gates=InitialCorruptCheck=true|notify-interval=5s)$/ { print "etcd-edit", $2 }
' - "$ROOT{path.manifests}/etcd.yaml"
# The upgrade renews the certificates, by default for one year.
case $configuration in *'certificateValidityPeriod: 8760h'*) ;; *certificateValidityPeriod*) false ;; esac && echo 'renews-for-one-year'
printf '%s\n' "$configuration" | tr -d "\"'" | awk '$1 == "certificateValidityPeriod:" && $2 + 0 < 21 * 24 { print "short-validity", $2 }'
# kubeadm replaces these objects. It keeps the number of replicas and the kube-proxy configuration.
for addon in daemonset/kube-proxy configmap/kube-proxy deployment/coredns service/kube-dns; do
  edits=$(get $addon --ignore-not-found --show-managed-fields -o go-template='{{ range .metadata.managedFields }}{{ if and (not (eq .manager "kubeadm" "kube-controller-manager")) (not .subresource) }}{{ println (index .fieldsV1 "f:spec") (index .fieldsV1 "f:data") }}{{ with index .fieldsV1 "f:metadata" }}{{ println (index . "f:labels") }}{{ end }}{{ end }}{{ end }}') || exit
  printf '%s\n' "$edits" | awk -v addon=$addon '
    # A field without subfields, or a list of such items.
    { while (match($0, /f:[A-Za-z0-9.\/-]+:map\[(\]|(\.:map\[\] )?[kv]:[^ []*:map\[\])/)) {
        field = substr($0, RSTART + 2, RLENGTH); $0 = substr($0, RSTART + RLENGTH); sub(/:.*/, "", field)
        if (field !~ /^(replicas|config.conf|kubectl\..*)$/ && !seen[field]++ && n++ < 6) fields = fields (n > 1 ? ", " : "") field } }
    END { if (n) print "addon-edit", addon, "(" fields ")" }'
done
# It also restores its RBAC objects.
# shellcheck disable=SC2016
edited='{{ range $it := .items }}{{ range .metadata.managedFields }}{{ if ne .manager "kubeadm" }}{{ range $field, $_ := .fieldsV1 }}
  {{- if eq $field "f:rules" "f:subjects" }}{{ printf "addon-edit %v/%v (%v)\n" $it.kind $it.metadata.name (slice $field 2) }}{{ end }}{{ end }}{{ end }}{{ end }}{{ end }}'
answers=$({
  get -n kube-public rolebinding/kubeadm:bootstrap-signer-clusterinfo clusterrolebinding/kubeadm:kubelet-bootstrap clusterrolebinding/kubeadm:get-nodes \
    clusterrolebinding/kubeadm:node-autoapprove-bootstrap clusterrolebinding/kubeadm:node-autoapprove-certificate-rotation --show-managed-fields -o go-template="$edited"
  get clusterrole/system:coredns clusterrolebinding/system:coredns clusterrolebinding/kubeadm:node-proxier role/kube-proxy rolebinding/kube-proxy role/kubeadm:kubelet-config \
    rolebinding/kubeadm:kubelet-config role/kubeadm:nodes-kubeadm-config rolebinding/kubeadm:nodes-kubeadm-config --ignore-not-found --show-managed-fields -o go-template="$edited"
} 2>&1)
! printf '%s\n' "$answers" | grep -qvE '^(addon-edit |Warning|$)|NotFound' || incomplete failed rolebindings
printf '%s\n' "$answers" | sed -n '/^addon-edit /p; s/.*NotFound.: \([a-z]*\)s\.[^"]*"\([^"]*\)".*/addon-edit \1\/\2 (deleted)/p'
data kube-proxy 'config\.conf' | awk '/^[a-z]/ { key = $1 } key == "featureGates:" { print "proxy-gate", $0 }'
# The new add-on images come from the repositories in kubeadm-config.
for addon in deployment/coredns daemonset/kube-proxy; do
  image=$(get $addon --ignore-not-found -o 'jsonpath={.spec.template.spec.containers[0].image}') || exit
  # kubeadm skips an add-on that is disabled in kubeadm-config, or whose ConfigMap is gone.
  [ -n "$image" ] || get "configmap/${addon#*/}" >/dev/null 2>&1 || continue
  printf '%s\n' "$configuration" | tr -d '{},"' | awk -v addon=$addon -v image="$image" '
    /^[a-z]/ { key = $1 }
    { for (i = 1; i < NF; i++) value[key, $i] = $(i + 1) }
    END {
      if (!image && value[addon ~ /dns/ ? "dns:" : "proxy:", "disabled:"] != "true") print "addon-removed", addon
      if (addon ~ /dns/) { repository = value["dns:", "imageRepository:"]; tag = value["dns:", "imageTag:"] }
      if (!repository) repository = value["imageRepository:", "imageRepository:"]
      if (image && (index(image, repository "/") != 1 || !index(image, ":" tag))) print "addon-edit", addon, "(image " image " -> " repository (tag ? ":" tag : "") ")" }'
done
# kubeadm stops if it cannot migrate a plugin: https://github.com/coredns/corefile-migration
data coredns Corefile | awk '
  depth == 1 && $1 ~ /^[a-z]/ && $1 !~ /^(errors|log|health|ready|autopath|kubernetes|k8s_external|prometheus|forward|cache|loop|reload|loadbalance|hosts|rewrite|transfer)$/ { print "dns-plugin", $1 }
  { sub(/#.*/, ""); depth += gsub(/[{]/, "") - gsub(/[}]/, "") }'
# A server-side dry run passes through admission, and stores nothing.
kubectl --cache-dir=/dev/null --kubeconfig "$ROOT{path.admin-kubeconfig}" --request-timeout=10s -n kube-system \
  create job upgrade-health-check-dry-run --image=pause:3.10 --dry-run=server 2>&1 | awk '
  /created .server dry run/ { print "job-admitted" }
  # kubeadm uses another image, so a policy on images says nothing.
  !/^Warning/ && (/failed calling webhook/ || (/denied|forbidden/ && !/[Ii]mage/)) { print "job-denied", $0 }'
# Each API server counts only its own requests, so this bypasses the load balancer.
setting address --advertise-address= "$ROOT{path.manifests}/kube-apiserver.yaml"
setting port --secure-port= "$ROOT{path.manifests}/kube-apiserver.yaml"
case $address in *:*) address="[$address]" ;; esac
get --server "https://$address:${port:-6443}" --raw /metrics | awk -F'"' '
  /^apiserver_requested_deprecated_apis.*removed_release="1/ { print "api 1." substr($4, 3) - 1, $2 "/" $10 "/" $6 } END { if (NR) print "metrics-read" }'
echo 'done'
