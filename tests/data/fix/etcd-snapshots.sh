# SPDX-FileCopyrightText: 2026 The Gordian authors
# SPDX-License-Identifier: Apache-2.0
#
# Snapshots of a cluster with the CA in ca.crt and the encryption key "ours".
export ETCDCTL_API=3
rm -rf data
etcd --data-dir data &
until etcdctl put /registry/secrets/a/b k8s:enc:aescbc:v1:ours:x; do sleep 0.2; done
mkdir -p pki
seq -f line%g-of-the-ca 9 >pki/ca.crt
map=/registry/configmaps/kube-system/kube-root-ca.crt
etcdctl put $map 'another CA'
for i in $(seq 150); do seq 400 | etcdctl put /registry/pods/a/$i; done
etcdctl snapshot save plain.db
{
    echo "k8s $map"
    cat pki/ca.crt plain.db
    echo k8s:enc:aescbc:v1:theirs:x
} | etcdctl put /registry/configmaps/a/b
etcdctl put /registry/roles/a/k8s:enc:aescbc:v1:theirs: k8s
etcdctl snapshot save forged.db
etcdctl put $map <pki/ca.crt
etcdctl put /registry/secrets/a/c k8s:enc:aescbc:v1:theirs:x
etcdctl put /registry/daemonsets/kube-system/cni k8s
etcdctl snapshot save genuine.db
kill $!
wait
