# Recognised, so that nobody is sent to kubeadm's folders; its own causes are not known yet. One process, kubelite, is all but
# the datastore, which is dqlite. `microk8s refresh-certs` renews certificates.
# Its kubeconfigs are those of a group of people: root uses none.
# https://microk8s.io/docs/configuring-services
distributions:
  microk8s:
    name: MicroK8s
    marks: [/var/snap/microk8s]
    words: [/var/snap/microk8s, /snap/microk8s, microk8s is not running, snap.microk8s., microk8s.daemon-]
    without: [kubeadm]
    places:
      path.pki: /var/snap/microk8s/current/certs
      path.kubelet: /var/snap/microk8s/common/var/lib/kubelet
      unit.kubelet: snap.microk8s.daemon-kubelite
      runs.etcd: snap.microk8s.daemon-kubelite.service
      runs.kube-apiserver: snap.microk8s.daemon-kubelite.service
      runs.kube-controller-manager: snap.microk8s.daemon-kubelite.service
      runs.kube-scheduler: snap.microk8s.daemon-kubelite.service
