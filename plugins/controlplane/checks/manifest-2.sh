section layout
for f in {path.manifests}/kube-scheduler.yaml {path.scheduler-kubeconfig}; do
  if [ -e "$ROOT$f" ]; then echo "present $f"; else echo "absent $f"; fi
done
[ ! -e "$ROOT{path.written-manifests}/kube-scheduler.yaml" ] || echo "written by the service"
show "$ROOT{path.manifests}/kube-scheduler.yaml"
