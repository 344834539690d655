# The first request of the CNI plugin for every pod, with the plugin's own kubeconfig.
k=$ROOT{path.cni-config}/calico-kubeconfig
[ -r "$k" ] || na no-calico
said=$(kubectl --kubeconfig "$k" --cache-dir=/dev/null --request-timeout=3s \
  get --raw /apis/crd.projectcalico.org/v1/clusterinformations/default 2>&1)
case $said in
*'"uid"'*) echo 'access accepted' ;;
*Unauthorized* | *'must be logged in'*) echo 'access unauthorized' ;;
*'is forbidden'*) echo 'access forbidden' ;;
*'x509: certificate signed by unknown'*) echo 'access untrusted' ;;
*'dial tcp'* | *'was refused'* | *'Client.Timeout'* | *'deadline exceeded'*) echo 'access unreachable' ;;
esac
setting server server: "$k" && echo "server ${server##*[/@]}"
true
