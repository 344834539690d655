[ -z "$ROOT" ] || na recorded-node
[ -f "$ROOT{path.manifests}/kube-apiserver.yaml" ] || na no-control-plane
# With this much context, the diff contains each new manifest in full. It omits those that would not change.
changes=$(kubeadm upgrade diff --context-lines 9999 2>&1) || {
  printf '%s\n' "$changes" | grep -iE '^(error|unable|fail|invalid|could)' | sed 's/^/rejected /'
  exit 0
}
for name in kube-apiserver kube-controller-manager kube-scheduler; do
  case $changes in *"--- "/*"/$name.yaml"*) ;; *) continue ;; esac
  show "$ROOT{path.manifests}/$name.yaml"
  section generated
  printf '%s\n' "$changes" |
    awk -v name="$name.yaml" '
      $1 == "---" { wanted = index($0, name) }
      wanted && /^[ +]/ && !/^\+\+\+/ { print substr($0, 2) }'
done
section status
echo 'done'
