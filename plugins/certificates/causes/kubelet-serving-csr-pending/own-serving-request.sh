# shellcheck disable=SC2140,SC2043 # placeholders become quoted words, and a list several
# The SANs of the request on standard input, as DER in hex. As text, a name with a newline or NUL could hide others.
encoded_names() {
  openssl asn1parse | sed -n '/:X509v3 Subject Alternative Name$/,/HEX DUMP/s/.*HEX DUMP\]://p' |
    sed -E 's/^30(81..|82....|[0-7].)//'
}
encoding_of() {
  openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /dev/null -subj /CN=x \
    -addext "subjectAltName=$1" 2>/dev/null | encoded_names
}
own_request() {
  requests() { kubectl --kubeconfig {path.admin-kubeconfig} --cache-dir=/dev/null --request-timeout=20s get csr "$@"; }
  request=$(requests --field-selector spec.signerName=kubernetes.io/kubelet-serving --no-headers \
    --sort-by .metadata.creationTimestamp | grep -F " system:node:"{kubelet.client-name}" " | tail -n 1)
  case $request in *Pending) ;; *) echo 'the newest CSR of the node is not pending' >&2 && return 1 ;; esac
  request=${request%% *}
  pem=$(requests "$request" -o 'jsonpath={$.spec.request}' | base64 -d)
  subject=$(printf '%s\n' "$pem" | openssl req -noout -subject -nameopt RFC2253)
  names=$(printf '%s\n' "$pem" | encoded_names)
  own=$(
    encoding_of DNS:{kubelet.client-name}
    for address in {list.network.interface-address}; do encoding_of "IP:$address"; done
  )
  rest=$names before=
  while [ "$rest" != "$before" ]; do
    before=$rest
    for name in $own; do rest=${rest#"$name"}; done
  done
  if [ -z "$names" ] || [ -n "$rest" ] ||
    [ "$subject" != "subject=CN=system:node:"{kubelet.client-name}",O=system:nodes" ]; then
    echo "$request asks for more than the node's name and addresses: see kubectl describe csr $request" >&2 && return 1
  fi
  echo "$request"
}
