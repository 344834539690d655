section layout
for f in {path.manifests}/kube-controller-manager.yaml {path.controller-manager-kubeconfig}; do
  if [ -e "$ROOT$f" ]; then echo "present $f"; else echo "absent $f"; fi
done
[ ! -e "$ROOT{path.written-manifests}/kube-controller-manager.yaml" ] || echo "written by the service"
show "$ROOT{path.manifests}/kube-controller-manager.yaml"
