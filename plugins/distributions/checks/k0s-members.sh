[ -e "$ROOT{path.etcd-health-client}.crt" ] && [ -d "$ROOT{path.etcd-data}/member" ] || na no-etcd-of-k0s
k0s etcd member-list 2>&1 || incomplete failed 'etcd member-list'
echo 'kubectl get etcdmembers'
k0s kubectl --cache-dir=/dev/null --request-timeout 4s get etcdmembers 2>&1
true
