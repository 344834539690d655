# No SSH, shell or systemd: everything uses the Talos API, which Gordian does not support. Detected from pasted text.
# https://www.talos.dev/latest/learn-more/philosophy/
distributions:
  talos:
    name: Talos
    marks: [/system/run/machined/machine.sock]
    words: ['[talos] ', 'talosctl ', Talos (v, siderolabs/kubelet, /system/secrets/kubernetes/]
    without: [kubeadm, systemctl, journalctl, crictl, ctr, apt-get, modprobe, sysctl, swapoff, cat, cp, mv, rm, sed, df, free]
    exemptions: ['fix:*', 'recovery:*', kubeadm-*, kubelet-not-initialized, kubernetes-not-installed, leftover-kubeadm-state]
    tried: text
    places:
      path.etcd-data: /var/lib/etcd
      path.kubelet: /var/lib/kubelet
      path.runtime-socket: /run/containerd/containerd.sock
      port.api: '6443'
      unit.kubelet: kubelet
      runs.kube-apiserver: static-pod
      runs.kube-controller-manager: static-pod
      runs.kube-scheduler: static-pod

signatures:
  host.limits.talos:
    component: host
    health: healthy
    title: >-
      Talos detected: it has no SSH, so Gordian cannot diagnose it directly or apply fixes. Pasted output (talosctl
      dmesg, services, logs) is checked for generic Kubernetes faults; make changes in the machine configuration
    in: ['*']
    pattern: '(?i)\btalos'
