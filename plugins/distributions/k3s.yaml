# One process runs the API server, its managers, kubelet, kube-proxy, flannel and the datastore; containerd is its child.
# Certificates last a year; a restart in their last 120 days renews them. https://docs.k3s.io/architecture and
# https://docs.k3s.io/cli/certificate
distributions:
  k3s:
    name: k3s
    marks: [/var/lib/rancher/k3s/server, /etc/systemd/system/multi-user.target.wants/k3s.service, /etc/systemd/system/k3s.service]
    words: [/var/lib/rancher/k3s/server, k3s.service, Starting k3s v, 'Run: k3s kubectl']
    without: [kubeadm]
    exemptions:
      - 'recovery:*'
      - steps:apiserver-san-missing
      - steps:etcd-quorum-lost
      - steps:etcd-stale-member
      - steps:node-ip-changed
      - steps:overlayfs-backing-fs-unsupported
      - steps:sandbox-image-unreachable
      - static-pods.*
      - static-pod-*
      - certificates.served-is-current
      - apiserver-cert-expired
      - control-plane-not-restarted-after-renew
      - etcd.client-port
      - etcd.peer-port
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
      - bootstrap-token-expired
      - second-kubelet-started-by-hand
    tried: live
    commands:
      - match: '(?:for c in [\w -]+; do )?ls -t /var/log/pods/kube-system_(?:etcd|\$c)-[^;]+(?:; done)?'
        replacement: 'journalctl -u {unit.kubelet} -n 100 --no-pager'
      - match: 'journalctl -u containerd --no-pager \|'
        replacement: 'cat {path.runtime-log} |'
      - match: 'grep -rn node-labels '
        replacement: 'grep -rn node-label '
      - match: '(grep -rs?n [^;|]*?)(?:\{path\.(?:manifests|kubelet-config)\} )*\{path\.kubelet-flags\}[^;|]*'
        replacement: '\1{path.kubelet-settings} /etc/systemd/system/{unit.kubelet}.service'
      - match: 'cp -a \{path\.kubelet-flags\} .*'
        replacement: 'cp -a {path.kubelet-settings} /root/'
      - match: 'crictl ps(?: -a)? --name ''\^etcd\$''; '
        replacement: 'systemctl status {unit.kubelet}; '
      - match: 'crictl logs --tail \d+ \$\(crictl ps -a --name ''?\^?(?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler|\$c)\b[^)]*\)|kubectl logs -n kube-system -l k8s-app=kube-proxy --tail \d+'
        replacement: 'journalctl -u {unit.kubelet} -n 100 --no-pager'
      - match: '(systemctl [a-z-]+) (?:\{unit\.kubelet\} )?containerd(?: \{unit\.kubelet\})?(?: docker)?(?: crio)?'
        replacement: '\1 {unit.kubelet}'
      - match: 'journalctl -u containerd[^;|]*--no-pager'
        replacement: 'tail -n 100 {path.runtime-log}'
      - match: 'containerd config dump'
        replacement: 'cat {path.runtime-config}'
      - match: '(^|[;&|(] ?|\b(?:time|do|sudo) |timeout \d+ )(crictl|ctr) '
        replacement: '\1k3s \2 '
      # Pasted text seldom shows whether its node is a server or an agent.
      - match: 'journalctl -u \{unit\.kubelet\} -n '
        replacement: 'journalctl -u k3s -u k3s-agent -n '
    places:
      path.data: /var/lib/rancher/k3s
      path.config: /etc/rancher/k3s/config.yaml
      path.kubelet-settings: /etc/rancher/k3s/config.yaml
      path.kubernetes: /etc/rancher/k3s
      path.first-start: /etc/rancher/node
      path.programs: /var/lib/rancher/k3s/data/current/bin
      path.pki: /var/lib/rancher/k3s/server/tls
      path.etcd-pki: /var/lib/rancher/k3s/server/tls/etcd
      path.etcd-data: /var/lib/rancher/k3s/server/db/etcd
      path.sqlite: /var/lib/rancher/k3s/server/db/state.db
      path.kubelet: /var/lib/kubelet
      path.kubelet-pki: /var/lib/rancher/k3s/agent
      path.admin-kubeconfig: /etc/rancher/k3s/k3s.yaml
      path.apiserver-cert: /var/lib/rancher/k3s/server/tls/serving-kube-apiserver.crt
      path.apiserver-kubelet-client-cert: /var/lib/rancher/k3s/server/tls/client-kube-apiserver.crt
      path.apiserver-kubelet-client-key: /var/lib/rancher/k3s/server/tls/client-kube-apiserver.key
      path.runtime-socket: /run/k3s/containerd/containerd.sock
      path.runtime-config: /var/lib/rancher/k3s/agent/etc/containerd/config.toml
      path.runtime-data: /var/lib/rancher/k3s/agent/containerd
      path.runtime-state: /run/k3s/containerd
      path.cni-config: /var/lib/rancher/k3s/agent/etc/cni/net.d
      path.cni-programs: /var/lib/rancher/k3s/data/current/bin
      path.runtime-log: /var/lib/rancher/k3s/agent/containerd/containerd.log
      port.api: '6443'
      unit.kubelet: k3s
      unit.command: k3s/server
      runs.runtime: k3s.service
      runs.kube-proxy: k3s.service
      runs.etcd: k3s.service
      runs.kube-apiserver: k3s.service
      runs.kube-controller-manager: k3s.service
      runs.kube-scheduler: k3s.service

  k3s-agent:
    name: k3s
    like: k3s
    tried: live
    marks: [/var/lib/rancher/k3s/agent, /etc/systemd/system/k3s-agent.service]
    words: [/var/lib/rancher/k3s, k3s-agent.service, k3s-node.service, Starting k3s agent, ' k3s[']
    without: [kubeadm]
    places: {unit.kubelet: k3s-agent, unit.command: k3s/agent, runs.runtime: k3s-agent.service, runs.kube-proxy: k3s-agent.service}
