# The service starts containerd and the kubelet, which runs the control plane as static pods. Certificates are as in k3s. There is
# no start timeout: a server that cannot come up stays "activating". Lab-tested: RKE2 1.21.3, built from source, as server and
# agent, with Kubernetes 1.20 images and a bridge instead of Canal. Charts, the cloud controller and runtime image unpacking were
# not run; later releases are known from their source. https://docs.rke2.io/architecture
distributions:
  rke2:
    name: RKE2
    marks: [/var/lib/rancher/rke2/server, /etc/systemd/system/multi-user.target.wants/rke2-server.service]
    words: [/var/lib/rancher/rke2/server, rke2-server, Starting rke2 v, 'waiting for probes: ']
    without: [kubeadm]
    exemptions:
      - 'recovery:*'
      - steps:apiserver-san-missing
      - steps:control-plane-images-unreachable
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
      # The service writes the kubeconfig of kube-proxy, and starts it before the API server.
      - kube-proxy.server
      - kube-proxy-kubeconfig-wrong
      # It rewrites the containerd config at each start.
      - fix:sandbox-image-missing-offline
    tried: live
    commands:
      - match: 'journalctl -u containerd --no-pager \|'
        replacement: 'cat {path.runtime-log} |'
      - match: 'grep -rn node-labels '
        replacement: 'grep -rn node-label '
      - match: '(grep -rs?n [^;|]*?)(?:\{path\.(?:manifests|kubelet-config)\} )*\{path\.kubelet-flags\}[^;|]*'
        replacement: '\1{path.kubelet-settings} /etc/systemd/system/{unit.kubelet}.service'
      - match: 'cp -a \{path\.kubelet-flags\} .*'
        replacement: 'cp -a {path.kubelet-settings} /root/'
      - match: '(systemctl [a-z-]+) (?:\{unit\.kubelet\} )?containerd(?: \{unit\.kubelet\})?(?: docker)?(?: crio)?'
        replacement: '\1 {unit.kubelet}'
      - match: 'journalctl -u containerd[^;|]*--no-pager'
        replacement: 'tail -n 100 {path.runtime-log}'
      - match: 'containerd config dump'
        replacement: 'cat {path.runtime-config}'
      - match: '(^|[;&|(] ?|\b(?:time|do|sudo) |timeout \d+ )crictl '
        replacement: '\1{path.programs}/crictl -r unix://{path.runtime-socket} -i unix://{path.runtime-socket} '
      - match: '(^|[;&|(] ?|\b(?:time|do|sudo) |timeout \d+ )ctr '
        replacement: '\1{path.programs}/ctr -a {path.runtime-socket} '
      - match: '(^|[;&|(] ?|\b(?:time|do|sudo) |timeout \d+ )kubectl(?! --kubeconfig) '
        replacement: '\1{path.programs}/kubectl --kubeconfig {path.admin-kubeconfig} '
      - match: '\bk3s server --cluster-reset'
        replacement: 'rke2 server --cluster-reset'
      # Pasted text seldom shows whether its node is a server or an agent.
      - match: 'journalctl -u \{unit\.kubelet\} -n '
        replacement: 'journalctl -u rke2-server -u rke2-agent -n '
    places:
      path.data: /var/lib/rancher/rke2
      path.config: /etc/rancher/rke2/config.yaml
      path.kubelet-settings: /etc/rancher/rke2/config.yaml
      path.kubernetes: /etc/rancher/rke2
      path.first-start: /etc/rancher/node
      path.programs: /var/lib/rancher/rke2/bin
      path.pki: /var/lib/rancher/rke2/server/tls
      path.etcd-pki: /var/lib/rancher/rke2/server/tls/etcd
      path.etcd-data: /var/lib/rancher/rke2/server/db/etcd
      path.sqlite: /var/lib/rancher/rke2/server/db/state.db
      path.kubelet: /var/lib/kubelet
      path.kubelet-pki: /var/lib/rancher/rke2/agent
      path.admin-kubeconfig: /etc/rancher/rke2/rke2.yaml
      path.apiserver-cert: /var/lib/rancher/rke2/server/tls/serving-kube-apiserver.crt
      path.apiserver-kubelet-client-cert: /var/lib/rancher/rke2/server/tls/client-kube-apiserver.crt
      path.apiserver-kubelet-client-key: /var/lib/rancher/rke2/server/tls/client-kube-apiserver.key
      path.runtime-socket: /run/k3s/containerd/containerd.sock
      path.runtime-config: /var/lib/rancher/rke2/agent/etc/containerd/config.toml
      path.runtime-data: /var/lib/rancher/rke2/agent/containerd
      path.runtime-state: /run/k3s/containerd
      path.cni-config: /etc/cni/net.d
      path.cni-programs: /opt/cni/bin
      path.runtime-log: /var/lib/rancher/rke2/agent/containerd/containerd.log
      port.api: '6443'
      unit.kubelet: rke2-server
      unit.command: rke2/server
      path.kubelet-log: /var/lib/rancher/rke2/agent/logs/kubelet.log
      # Not path.manifests: the service rewrites these at each start, so never suggest editing them.
      path.written-manifests: /var/lib/rancher/rke2/agent/pod-manifests
      path.etcd-pod-ca: /var/lib/rancher/rke2/server/tls/etcd/server-ca.crt
      path.etcd-pod-client: /var/lib/rancher/rke2/server/tls/etcd/server-client
      runs.runtime: rke2-server.service
      runs.etcd: static-pod
      runs.kube-apiserver: static-pod
      runs.kube-controller-manager: static-pod
      runs.kube-scheduler: static-pod

  rke2-agent:
    name: RKE2
    like: rke2
    tried: live
    marks: [/var/lib/rancher/rke2/agent, /etc/systemd/system/rke2-agent.service, /etc/systemd/system/multi-user.target.wants/rke2-agent.service]
    words: [/var/lib/rancher/rke2, rke2-agent, Starting rke2 agent, ' rke2[']
    without: [kubeadm]
    places: {unit.kubelet: rke2-agent, unit.command: rke2/agent, runs.runtime: rke2-agent.service}
