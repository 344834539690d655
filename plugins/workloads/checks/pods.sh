[ -r "$ROOT{path.admin-kubeconfig}" ] || na no-admin-kubeconfig
q() { exec kubectl --kubeconfig "$ROOT{path.admin-kubeconfig}" --cache-dir=/dev/null --request-timeout=4s "$@"; }
{use:api}
spaces=$(existing_namespaces {use:system-namespaces}) || exit 1
for space in $spaces; do
  (q get pods -A -o wide --field-selector "metadata.namespace=$space") || incomplete failed pods || exit 1
done
