# without FILE SETTING... < FILE: prints settings that every kubeadm version writes but the file lacks.
# Starts no process. Lines are joined: a volume name next to readOnly, or after its path, is its mount.
without() {
  text=
  while read -r line; do case $line in '#'*) ;; *) text="$text $line" ;; esac done
  section "$1"
  shift
  for setting; do case $text in *"$setting"*) ;; *) echo "without $setting" ;; esac done
}
without {path.manifests}/kube-apiserver.yaml 'hostNetwork: true' 'name: k8s-certs readOnly' --allow-privileged \
  --authorization-mode --client-ca-file --enable-bootstrap-token-auth --etcd-cafile --etcd-certfile --etcd-keyfile \
  --etcd-servers --kubelet-client-certificate --kubelet-client-key --kubelet-preferred-address-types \
  --proxy-client-cert-file --requestheader-client-ca-file --service-account-issuer --service-account-key-file \
  --service-account-signing-key-file --service-cluster-ip-range --tls-cert-file --tls-private-key-file \
  2>/dev/null <"$ROOT{path.manifests}/kube-apiserver.yaml"
without {path.manifests}/etcd.yaml 'hostNetwork: true' 'etcd name: etcd-data' 'etcd name: etcd-certs' \
  --advertise-client-urls --cert-file --data-dir --key-file --listen-client-urls --listen-metrics-urls \
  --listen-peer-urls --name --peer-cert-file --peer-key-file --trusted-ca-file \
  2>/dev/null <"$ROOT{path.manifests}/etcd.yaml"
without {path.manifests}/kube-controller-manager.yaml 'hostNetwork: true' 'name: k8s-certs readOnly' \
  'name: kubeconfig readOnly' --cluster-signing-cert-file --cluster-signing-key-file --controllers \
  --kubeconfig --root-ca-file --service-account-private-key-file --use-service-account-credentials \
  2>/dev/null <"$ROOT{path.manifests}/kube-controller-manager.yaml"
without {path.manifests}/kube-scheduler.yaml 'hostNetwork: true' 'name: kubeconfig readOnly' --kubeconfig \
  2>/dev/null <"$ROOT{path.manifests}/kube-scheduler.yaml"
without {path.kubelet-config} clientCAFile: clusterDNS: clusterDomain: staticPodPath: 'enabled: true' \
  2>/dev/null <"$ROOT{path.kubelet-config}"
if [ -e "$ROOT{path.kubelet-config}" ] && [ ! -e "$ROOT{path.kubelet-flags}" ]; then
  section {path.kubelet-flags}
  echo 'without the file {path.kubelet-flags}'
fi
true
