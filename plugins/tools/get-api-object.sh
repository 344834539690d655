case ${TOOL_RESOURCE:?} in *secret* | *token* | *credential* | *password*) echo 'Refused: Secrets are never read.' >&2; exit 64 ;; esac
credentials="$ROOT{path.admin-kubeconfig}"
[ -r "$credentials" ] || { echo 'This node has no admin kubeconfig. Use a control plane node.' >&2; exit 64; }
api() { kubectl --cache-dir=/dev/null --kubeconfig "$credentials" --request-timeout=10s "$@"; }
if [ -n "${TOOL_NAME-}" ]; then
  object=$(api get "$TOOL_RESOURCE" "$TOOL_NAME" -n "${TOOL_NAMESPACE:-default}" -o yaml) || exit
  # Applications keep secrets under any key, so only Kubernetes and CNI settings are shown.
  case ${object%%"$NL"*} in
    *.x-k8s.io/*) false ;;
    *.k8s.io/* | *projectcalico.org/* | *.tigera.io/* | *cilium.io/*) ;;
    *.*/*) false ;;
  esac || { echo 'Refused: custom resources can only be listed.' >&2; exit 64; }
  case ${TOOL_NAMESPACE-}/$TOOL_NAME in
    kube-*/kube* | kube-*/coredns* | kube-*/calico* | kube-*/cilium* | kube-*/node-local* | kube-*/cluster-info*) ;;
    *) case $object in *"${NL}kind: ConfigMap$NL"*) printf '%s\n' "$object" | sed -nE '/^kind:/q; s/^(  [^ ]+:).*/\1 withheld/p'; exit ;; esac ;;
  esac
  # The annotation repeats the object, environment variables included, on one line.
  printf '%s\n' "$object" | awk '/^    kubectl.kubernetes.io\/last-applied/ { skip = 1; next } skip && /^     / { next } { skip = 0; print }'
elif [ -n "${TOOL_NAMESPACE-}" ]; then
  api get "$TOOL_RESOURCE" -n "$TOOL_NAMESPACE" -o wide
else
  api get "$TOOL_RESOURCE" -A -o wide
fi
