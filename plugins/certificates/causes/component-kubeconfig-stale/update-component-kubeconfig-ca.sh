{use:control-plane-runs}
for each in scheduler controller-manager; do
  kubectl --cache-dir=/dev/null --kubeconfig {path.kubernetes}/$each.conf --request-timeout 5s \
    get --raw /livez >/dev/null || {
    echo "$each.conf: API request failed"
    exit 1
  }
done
