# The first request of the CNI plugin for every pod, with the plugin's own kubeconfig.
k=$ROOT{path.cni-config}/calico-kubeconfig
[ -r "$k" ] || na no-calico
said=$(kubectl --kubeconfig "$k" --cache-dir=/dev/null --request-timeout=3s \
  get --raw /apis/crd.projectcalico.org/v1/clusterinformations/default 2>&1)
# The last line has the reason.
reason=${said##*"$NL"}
case $said in
*'"uid"'*) echo 'access accepted' ;;
*Unauthorized* | *'must be logged in'*) printf 'access unauthorized %s\n' "$reason" ;;
*'is forbidden'*) printf 'access forbidden %s\n' "$reason" ;;
*'x509: certificate signed by unknown'*) printf 'access untrusted %s\n' "$reason" ;;
*'dial tcp'* | *'was refused'* | *'Client.Timeout'* | *'deadline exceeded'*)
  printf 'access unreachable %s\n' "$reason"
  ;;
esac
setting server server: "$k" && echo "server ${server##*[/@]}"
true
