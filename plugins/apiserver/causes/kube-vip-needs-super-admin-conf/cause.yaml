cause: kube-vip-needs-super-admin-conf
component: apiserver
title: kube-vip lacks permissions during kubeadm init and needs super-admin.conf
sentence: kube-vip on {node} uses admin.conf, which has no permissions yet, so the VIP never comes up
object: {setting: hostPath.path, in: '{path.manifests}/kube-vip.yaml', actual: '{path.admin-kubeconfig}'}
messages:
  - 'leases.coordination.k8s.io "plndr-cp-lock" is forbidden: User "kubernetes-admin" cannot get resource'
  - 'error retrieving resource lock kube-system/plndr-cp-lock'
why: >-
  Since 1.29, the admin.conf user is a regular member of kubeadm:cluster-admins, a group that gets its role binding only
  near the end of kubeadm init. kube-vip cannot acquire its lease, so the VIP stays down while kubeadm waits for it.
impact: The control plane VIP never comes up, and kubeadm init times out.
diagnosis: kube-vip uses admin.conf and logged a forbidden error for its lease in the last 10 minutes.
proof:
  all:
    - given apiserver.kube-vip-kubeconfig is {path.admin-kubeconfig}
    - seen apiserver.log.kube-vip-forbidden within 10 minutes
supports:
  - strong: seen apiserver.log.kube-vip-forbidden
contradicts:
  - strong: apiserver.kube-vip-kubeconfig matches super-admin
prior: 0.1
decidedBy: [apiserver.kube-vip]
steps:
  - text: On the node running kubeadm init, switch kube-vip.yaml to super-admin.conf.
    command: 'sed -i ''s#path: {path.admin-kubeconfig}#path: {path.super-admin-kubeconfig}#'' {path.manifests}/kube-vip.yaml'
    risk: kube-vip has full privileges until you roll this back
  - text: 'Run kubeadm init, then switch kube-vip.yaml back to admin.conf.'
sources:
  - https://github.com/kube-vip/kube-vip/issues/684
  - https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/
