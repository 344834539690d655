signatures:
  runtime.log.cni-dir-removed:
    component: runtime
    title: containerd stopped watching the CNI directory
    in: [runtime.journal]
    pattern: cni conf dir is removed, stop watching

  runtime.log.cni-load-failed:
    component: cni
    health: degraded
    title: Runtime found no valid CNI configuration
    in: [runtime.journal]
    pattern: '(?:cni config load failed|[Ff]ailed to load cni during init|no network config found in)'

  runtime.log.config-invalid:
    component: runtime
    title: containerd configuration is invalid
    in: [runtime.journal]
    pattern:
      - '[Ff]ailed to load TOML'
      - 'drop-in config version \d+ higher than root config version'
      - 'expected containerd config version equal to'
      - 'invalid plugin key URI'
      - 'Failure unmarshaling TOML'
      - 'containerd config version .*is not supported'
      - 'invalid disabled plugin URI'
      - 'containerd: (?:invalid|unsupported) (?:config|plugin)'
      - 'expected TOML table'
      - '^containerd: (?:\(\d+, \d+\)|toml:|Near line \d+)'

  runtime.log.control-plane-pull:
    component: runtime
    title: kubeadm cannot pull an image
    in: [kubelet.installed]
    pattern: '\[ERROR ImagePull\]: failed to pull image (?P<image>[^\s:]+(?::[^\s:]+)?)'

  runtime.log.cri-plugin-failed:
    component: runtime
    title: containerd failed to load the CRI plugin
    in: [runtime.journal]
    pattern: '(?:[Ff]ailed to load|load required) plugin[^\n]*io\.containerd\.(?:grpc\.v1\.cri|cri\.v1\.(?:images|runtime)).*'

  runtime.log.cri-config-rejected:
    component: runtime
    title: CRI plugin rejected its configuration
    in: [runtime.journal]
    pattern:
      - 'invalid (?:cri image|cri|plugin) config'
      - '(?:failed to load|load required) plugin[^\n]*\.cri\b[^\n]*failed to find snapshotter'
      - '`(?:mirrors|configs\.tls|configs\.auth)` cannot be set when `config_path` is provided'
      - 'no corresponding runtime configured in `(?:containerd\.)?runtimes` for `'
      - '`mirrors` is no longer supported since containerd'

  runtime.log.crio-without-v1alpha2:
    component: runtime
    health: healthy
    title: CRI-O is 1.26 or newer and supports only CRI v1
    in: ['*']
    pattern: '\b[Cc][Rr][Ii]-?[Oo](?: version)?:? +v?1\.(?:2[6-9]|[3-9]\d)\.\d+|\bcri-o://1\.(?:2[6-9]|[3-9]\d)\.'

  runtime.log.docker-layer:
    component: runtime
    health: degraded
    title: Docker image store is corrupted
    in: [runtime.journal]
    pattern: '[Ff]ailed to register layer: rename /var/lib/docker/image/|returned error: readlink /var/lib/docker/overlay2\S*: invalid argument|OCI runtime start failed: container process is already dead'

  runtime.log.ignored-option:
    component: runtime
    health: degraded
    title: containerd ignores a misplaced SystemdCgroup
    in: [runtime.journal]
    pattern: Ignoring unknown key in TOML for plugin.*key="containerd runtimes runc options

  runtime.log.legacy-systemd-cgroup:
    component: runtime
    title: containerd rejects the legacy systemd_cgroup key
    in: [runtime.journal, runtime.plugin-errors]
    pattern: '`?systemd_cgroup`? only works for runtime'

  runtime.log.neither-cri:
    component: runtime
    title: Runtime serves neither CRI v1 nor v1alpha2 (the client falls back to v1alpha2 only after v1 fails)
    in: ['*']
    pattern: remote_runtime\.go:\d+\] [^\n]*(?:Status|Version) from runtime service failed[^\n]*unknown service runtime\.v1alpha2\.

  runtime.log.not-running:
    component: runtime
    title: Runtime is not responding on its socket
    in: [kubelet.installed]
    pattern: 'container runtime is not running[^\n]*(?:(?:connect|getsockopt): (?:no such file or directory|connection refused)|[Cc]annot connect to the Docker daemon)|[Cc]annot connect to the Docker daemon at unix'

  runtime.log.other-endpoint:
    component: runtime
    title: The runtime (not containerd) does not support the CRI version that the client requests
    in: [kubelet.journal*, runtime.journal]
    pattern: (?:validate (?:service connection|CRI)|CRI v1 (?:runtime|image) API)[^\n]{0,160}/(?:crio/crio|cri-dockerd|dockershim)\.sock[^\n]{0,120}(?:Unimplemented|unknown service)

  runtime.log.own-registry-away:
    component: runtime
    title: In-cluster registry is not responding
    in: [kubelet.journal*, runtime.journal*, workloads.events]
    pattern: '(?:pull|PullImage|resolve reference|do request)[^\n]*?[\s\"/](?P<registry>[a-z0-9-]+\.[a-z0-9-]+\.svc(?:\.[a-z0-9.-]+)?(?::[0-9]+)?)/[^\s\"]*(?:kube-|etcd|pause|coredns|calico|cilium|flannel|tigera|registry|harbor)[^\n]*{term.unreachable}'

  runtime.log.restarted-itself:
    component: runtime
    health: healthy
    title: systemd restarts the runtime after an unexpected exit
    in: [runtime.journal]
    pattern: 'systemd\[1\]: (?:containerd|crio)\.service: Scheduled restart job'

  runtime.log.sandbox-offline:
    component: runtime
    title: Node has no network access to the sandbox image registry
    in: [kubelet.journal*, runtime.journal, workloads.events]
    pattern: '(?:pause|sandbox image)[^\n]*(?:network is unreachable|no route to host|Temporary failure in name resolution|dial tcp: lookup [^\s:]+: no such host|dial tcp: lookup [^\n]*(?:(?:connect|getsockopt): |dial udp )?(?:connection refused|i/o timeout|network is unreachable|server misbehaving))'

  runtime.log.socket-dead:
    component: runtime
    title: Nothing is listening on the runtime socket
    in: [runtime.journal, runtime.cri-info, kubelet.journal*]
    pattern: 'dial unix (?P<socket>/\S*(?:containerd|crio|docker|cri-dockerd)\.sock): (?:connect|getsockopt): (?:no such file or directory|connection refused)'

  runtime.log.started:
    component: runtime
    health: healthy
    noise: true
    title: systemd started the container runtime
    in: [runtime.journal]
    pattern: 'systemd\[1\]: (?:Started|Failed to start) (?:containerd|crio|Container Runtime Interface for OCI)|^time="[^"]+" level=info msg="starting containerd"'
