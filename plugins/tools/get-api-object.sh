{use:tool-scope}
case ${TOOL_RESOURCE:?} in
*secret* | *token* | *credential* | *password*)
  echo 'Refused: Secrets are never read.' >&2
  exit 64
  ;;
esac
credentials="$ROOT{path.admin-kubeconfig}"
[ -r "$credentials" ] || {
  echo 'This node has no admin kubeconfig. Use a control plane node.' >&2
  exit 64
}
api() { kubectl --cache-dir=/dev/null --kubeconfig "$credentials" --request-timeout=10s "$@"; }
if [ -n "${TOOL_NAME-}" ]; then
  object=$(api get "$TOOL_RESOURCE" "$TOOL_NAME" -n "${TOOL_NAMESPACE:-default}" -o yaml) || exit
  # Applications keep secrets under any key, so only Kubernetes and CNI settings are shown.
  case ${object%%"$NL"*} in
  *.x-k8s.io/*) false ;;
  *.k8s.io/* | *projectcalico.org/* | *.tigera.io/* | *cilium.io/*) ;;
  *.*/*) false ;;
  esac || {
    echo 'Refused: custom resources can only be listed.' >&2
    exit 64
  }
  case ${TOOL_NAMESPACE-}/$TOOL_NAME in
  kube-system/kubeadm-config | kube-system/kubelet-config | kube-system/kube-proxy | kube-system/kube-dns | \
    kube-public/cluster-info) ;;
  kube-system/coredns | kube-system/node-local-dns | kube-system/nodelocaldns | kube-system/calico-config | \
    kube-system/canal-config) ;;
  kube-system/cilium-config | cilium/cilium-config | kube-system/kube-flannel-cfg | kube-flannel/kube-flannel-cfg | \
    calico-system/cni-config) ;;
  *) may_read_applications || case $object in
  *"${NL}kind: ConfigMap$NL"*)
    printf '%s\n' "$object" | sed -nE '/^kind:/q; s/^(  [^ ]+:).*/\1 withheld/p'
    refuse "$TOOL_APPLICATION_DATA"
    ;;
  esac ;;
  esac
  # The annotation repeats the object, environment variables included, on one line.
  # A termination message can be the end of a log.
  if may_read_applications; then messages=1; else messages=0; fi
  printf '%s\n' "$object" | awk -v messages="$messages" '
    { match($0, /^ */); depth = RLENGTH }
    skipped && (depth > skipped || !NF) { next }
    { skipped = 0; if (depth <= terminated) terminated = 0 }
    /^ +terminated:$/ { terminated = depth }
    /^    kubectl.kubernetes.io\/last-applied/ { skipped = depth; next }
    terminated && !messages && $1 == "message:" && !/^ +message: .?failed to (create|start) containerd task/ {
      skipped = depth
      sub(/:.*/, ": withheld")
    }
    { print }'
elif [ -n "${TOOL_NAMESPACE-}" ]; then
  api get "$TOOL_RESOURCE" -n "$TOOL_NAMESPACE" -o wide
else
  api get "$TOOL_RESOURCE" -A -o wide
fi
