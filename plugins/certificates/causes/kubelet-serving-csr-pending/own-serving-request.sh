# shellcheck disable=SC2140 # the placeholder becomes a quoted word
own_request() {
  requests() { kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout=20s get csr "$@"; }
  request=$(requests --field-selector spec.signerName=kubernetes.io/kubelet-serving --no-headers \
    --sort-by .metadata.creationTimestamp | grep -F " system:node:"{kubelet.client-name}" " | tail -n 1)
  case $request in *Pending) ;; *) echo 'the newest CSR of the node is not pending' >&2 && return 1 ;; esac
  request=${request%% *}
  names=$(requests "$request" -o 'jsonpath={$.spec.request}' | base64 -d | openssl req -noout -text |
    sed -n -e 's/^ *Subject:.*CN *= *system:node://p' \
      -e '/Subject Alternative Name/{n;s/[A-Za-z ]*:\([^,]*\),*/\1 /gp;}')
  [ -n "$names" ] || return 1
  set -f
  for name in $names; do
    printf '%s\n' {kubelet.client-name} {list.network.interface-address} | grep -qxF -e "$name" ||
      { echo "$request asks for $name, which is not the node's name or address" >&2 && return 1; }
  done
  echo "$request"
}
