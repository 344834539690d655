# OpenShift 4 and OKD. Operators create the control plane and its certificates, in one directory per revision. The Machine Config
# Operator owns the node's files and marks the node degraded if one changes, so no fixes are applied.
# https://github.com/openshift/machine-config-operator/tree/main/templates
distributions:
  openshift:
    name: OpenShift
    marks: [/etc/machine-config-daemon, /etc/kubernetes/static-pod-resources]
    words:
      - /etc/kubernetes/static-pod-resources
      - machine-config-daemon
      - kubenswrapper
      - openshift-install
      - openshift-kube-apiserver-operator  # the namespace without it is in builds of Kubernetes from its sources, too
      - openshift-etcd-operator
      - openshift-release-dev
      - Red Hat Enterprise Linux CoreOS
    without: [kubeadm, containerd, ctr, apt-get]
    exemptions:
      - 'recovery:*'
      - 'fix:*'
      - static-pods.*
      - static-pod-*
      - kubeadm-*
      - leftover-kubeadm-state
      - kubelet-not-initialized
      - kubelet.installed
      - kubelet.drop-in
      # The kubelet's unit pulls CRI-O in.
      - runtime.enabled
      - certificates.served-is-current
      # Kubelet certificates last a month and are renewed in their final week.
      - certificates.expire-soon
      - certificates.kubelet-client
      - certificates.kubelet-server
      # Pod traffic uses Open vSwitch, not a bridge; forwarding is set per interface.
      - host.bridge-netfilter
      - host.forwarding
      - br-netfilter-or-ip-forward-off
    places:
      path.kubernetes: /etc/kubernetes
      path.kubelet: /var/lib/kubelet
      path.kubelet-pki: /var/lib/kubelet/pki
      path.kubelet-client-cert: /var/lib/kubelet/pki/kubelet-client-current.pem
      path.kubelet-kubeconfig: /var/lib/kubelet/kubeconfig
      # Not path.kubelet-config: patterns match paths of all distributions; in kubeadm this is a kubeconfig.
      path.rendered-kubelet-config: /etc/kubernetes/kubelet.conf
      path.cni-config: /etc/kubernetes/cni/net.d
      path.cni-programs: /var/lib/cni/bin
      port.api: '6443'
      unit.kubelet: kubelet
      unit.runtime: crio
      runs.etcd: static-pod
      runs.kube-apiserver: static-pod
      runs.kube-controller-manager: static-pod
      runs.kube-scheduler: static-pod

signatures:
  host.limits.openshift:
    component: host
    health: healthy
    title: >-
      OpenShift or OKD detected: Gordian checks the host, CRI-O, and the kubelet, but not the operators or the control
      plane they manage (oc get clusteroperators). Fixes are not available; make changes in a MachineConfig
    in: ['*']
    pattern: '(?i)openshift-install|\bbootkube|\bokd\b|\bapi-int\.'
