# The service runs all components as children; a controller has no kubelet. Certificates last a year and are renewed at startup.
# https://docs.k0sproject.io/stable/architecture/
distributions:
  k0s:
    name: k0s
    marks: [/var/lib/k0s/pki/admin.conf /var/lib/k0s/kubelet, /var/lib/k0s/pki/admin.conf /var/lib/k0s/kubelet.conf]
    words: [/var/lib/k0s/etcd, k0scontroller, k0s controller, k0s server, ' component=etcd', ' component=kube-apiserver']
    without: [kubeadm, crictl]
    exemptions:
      - 'recovery:*'
      - static-pods.*
      - static-pod-*
      - certificates.served-is-current
      - kubelet.config
      - kubelet.installed
      - runtime.shims
      - runtime.cgroup-driver
      - runtime.running
      - runtime.enabled
      - runtime.single
      - runtime.socket-there
      - runtime-stopped
      - kubelet-binary-broken
      - second-kubelet-started-by-hand
      - kubelet.healthz
      # Its kubelet is configured to allow swap.
      - host.swap
      - swap-enabled
    commands:
      - match: '(?:for c in [\w -]+; do )?ls -t /var/log/pods/kube-system_(?:etcd|\$c)-[^;]+(?:; done)?'
        replacement: 'journalctl -u {unit.kubelet} -n 100 --no-pager'
      - match: 'crictl logs --tail \d+ \$\(crictl ps -a --name ''?\^?(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler|\$c)\b[^)]*\)'
        replacement: 'journalctl -u {unit.kubelet} -n 100 --no-pager'
      - match: '(systemctl [a-z-]+) (?:\{unit\.kubelet\} )?containerd(?: \{unit\.kubelet\})?(?: docker)?(?: crio)?'
        replacement: '\1 {unit.kubelet}'
      - match: 'journalctl -u containerd[^;|]*--no-pager'
        replacement: 'journalctl -u {unit.kubelet} --no-pager | grep component=containerd | tail -n 100'
      - match: 'containerd config dump'
        replacement: 'cat {path.runtime-config}'
      - match: '(^|[;&|(] ?|\b(?:time|do|sudo) |timeout \d+ )(kubectl|ctr) '
        replacement: '\1k0s \2 '
    places:
      path.kubernetes: /etc/k0s
      path.pki: /var/lib/k0s/pki
      path.etcd-pki: /var/lib/k0s/pki/etcd
      path.etcd-health-client: /var/lib/k0s/pki/apiserver-etcd-client
      path.etcd-data: /var/lib/k0s/etcd
      path.kubelet: /var/lib/k0s/kubelet
      path.admin-kubeconfig: /var/lib/k0s/pki/admin.conf
      path.config: /etc/k0s/k0s.yaml
      path.first-start: /var/lib/k0s/bin
      path.programs: /var/lib/k0s/bin
      path.sqlite: /var/lib/k0s/db/state.db
      path.apiserver-cert: /var/lib/k0s/pki/server.crt
      path.runtime-socket: /run/k0s/containerd.sock
      path.runtime-config: /etc/k0s/containerd.toml
      path.runtime-data: /var/lib/k0s/containerd
      path.runtime-state: /run/k0s/containerd
      path.cni-config: /etc/cni/net.d
      path.cni-programs: /opt/cni/bin
      port.api: '6443'
      unit.kubelet: k0scontroller
      unit.command: k0s/controller
      runs.runtime: k0scontroller.service
      runs.etcd: k0scontroller.service
      runs.kube-apiserver: k0scontroller.service
      runs.kube-controller-manager: k0scontroller.service
      runs.kube-scheduler: k0scontroller.service

  # A controller not configured to run pods: no kubelet, containerd or pod network.
  k0s-controller:
    name: k0s
    like: k0s
    marks: [/var/lib/k0s/pki/admin.conf]
    without: [kubeadm, crictl]
    exemptions:
      - 'recovery:*'
      - cni.*
      - cni-*
      - runtime.*
      - host.bridge-netfilter
      - host.forwarding
      - host.overlay
      - br-netfilter-or-ip-forward-off
    places: {unit.kubelet: k0scontroller}

  k0s-worker:
    name: k0s
    like: k0s
    marks: [/var/lib/k0s/kubelet, /var/lib/k0s/kubelet.conf]
    words: [/var/lib/k0s, /run/k0s/, k0sworker, k0s worker, ' k0s[']
    without: [kubeadm, crictl]
    places: {unit.kubelet: k0sworker, unit.command: k0s/worker, runs.runtime: k0sworker.service}
