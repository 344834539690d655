signatures:
  kubelet.log.api-refused:
    component: apiserver
    title: Connection to the API server refused
    in: [kubelet.journal*]
    pattern: 'dial tcp (?P<addr>\[?[0-9a-fA-F.:]+\]?:(?:6443|8443|443|16443)): (?:connect|getsockopt): connection refused'

  kubelet.log.api-timeout:
    component: apiserver
    title: API server requests time out
    in: [kubelet.journal*]
    pattern: 'dial tcp (?P<addr>\[?[0-9a-fA-F.:]+\]?:(?:6443|8443|443|16443)): i/o timeout|http2: client connection lost|net/http: TLS handshake timeout'

  kubelet.log.cgroup-path:
    component: kubelet
    title: The runtime expects a systemd slice but got a cgroupfs path
    in: [kubelet.journal*, runtime.journal]
    pattern: expected cgroupsPath to be of format \\*"slice:prefix:name\\*" for systemd cgroups, got \\*"(?P<path>[^"\\]+)|cri-o configured with systemd cgroup manager, but did not receive slice as +parent|cgroup-parent for systemd cgroup should be a valid slice

  kubelet.log.cgroup-slice-refused:
    component: runtime
    title: The runtime expects a cgroupfs path but got a systemd slice
    in: [kubelet.journal*, runtime.journal]
    pattern: configured with cgroupfs cgroup manager, but received systemd slice|invalid cgroup path.*\.slice

  kubelet.log.cgroup-v1-refused:
    component: kubelet
    title: The kubelet does not start on cgroup v1
    in: [kubelet.journal*, apiserver.log]
    pattern: configured to not run on a host using cgroup v1

  kubelet.log.cgroup-v2:
    component: kubelet
    title: cgroup v1 mount points not found
    in: [kubelet.journal*, runtime.journal]
    pattern: 'mountpoint for (?:cpu|memory|cpuset|cpuacct|devices|pids|blkio) not found|cannot find cgroup mount destination: unknown|cgroup mountpoint does not exist|Cgroup subsystem not mounted: \[[^\]]*cpu[^\]]*memory|missing (?:required )?cgroups?: [^\n]*cpu[^\n]*memory'

  kubelet.log.client-ca:
    component: kubelet
    title: kubelet client CA file not found
    in: [kubelet.journal*, apiserver.log]
    pattern: '(?:[Ff]ailed to run Kubelet|[Uu]nable to load client CA file|[Ff]ailed to construct kubelet dependencies|client CA (?:bundle|file)|[Ff]ailed to initialize)[^\n]*open (?P<file>/[^\s:\"\\]*ca[^/\s:\"\\]*\.(?:crt|pem|cert)): no such file or directory'

  kubelet.log.client-cert-ran-out:
    component: kubelet
    title: The kubelet reports an expired client certificate
    in: [kubelet.journal*]
    pattern: currently active client certificate has expired|It has been \S+ since a valid client cert was found|No valid client certificate is found (?:but|and) the server is

  kubelet.log.client-expired:
    component: kubelet
    title: kubelet client certificate has expired
    in: [kubelet.journal*, apiserver.log]
    pattern: 'existing bootstrap client certificate(?: in (?P<file>\S+))? is expired: (?P<when>[0-9-]+ [0-9:]+)'

  kubelet.log.config-absent:
    component: kubelet
    title: kubelet configuration file not found
    in: [kubelet.journal*, apiserver.log]
    pattern: '(?i)failed to (?:load|read) kubelet config file.*no such file or directory|open {path.kubelet-config}: no such file or directory'

  kubelet.log.config-invalid:
    component: kubelet
    title: kubelet config file is invalid or missing
    in: [kubelet.journal*, apiserver.log]
    pattern: '(?i)failed to load kubelet config file.*(?:failed to decode|[^.]yaml: |[^.]json: |cannot unmarshal|could not find expected|strict decoding|no kind |is missing in)|failed to validate kubelet configuration, error: (?:\[?invalid configuration|[^\n]*must be)'

  kubelet.log.cri-unimplemented:
    component: runtime
    title: The runtime responds but does not serve the CRI API
    in: [kubelet.journal*]
    pattern: unknown service runtime\.v1(?:alpha2)?\.(?:Runtime|Image)Service

  kubelet.log.docker-cgroup-mismatch:
    component: kubelet
    title: kubelet and Docker use different cgroup drivers
    in: [kubelet.journal*, apiserver.log]
    pattern: 'misconfiguration: kubelet cgroup driver: \\*"''?(?P<kubelet>\w+)''?\\*" is different from docker cgroup driver: \\*"''?(?P<docker>\w+)'

  kubelet.log.dockershim-socket:
    component: kubelet
    title: The kubelet tries to use the dockershim socket
    in: [kubelet.journal*, kubelet.flags]
    pattern: '(?:[Ff]ailed to run Kubelet|kubelet\S*:.*remote_runtime|run\.go|server\.go|kubelet\.go|\"command failed\"|\[ERROR CRI\])[^\n]*/(?P<socket>dockershim\.sock)[^\n]*(?:no such file or directory|connection refused|Unimplemented|not implemented)|--container-runtime-endpoint=\S*dockershim\.sock'

  kubelet.log.driver-from-cri:
    component: kubelet
    health: healthy
    title: The kubelet uses the cgroup driver reported by the runtime
    in: [kubelet.journal*]
    pattern: Using cgroup driver setting received from the CRI runtime.*cgroupDriver="?(?P<driver>\w+)

  kubelet.log.endpoint-empty:
    component: kubelet
    title: The kubelet runtime endpoint is not set
    in: [kubelet.journal*]
    pattern: the container ?[rR]untime ?[eE]ndpoint (?:address )?was not specified or empty|containerRuntimeEndpoint was not specified

  kubelet.log.endpoint-form:
    component: kubelet
    title: The kubelet runtime endpoint is invalid
    in: [kubelet.journal*]
    pattern:
      - '(?:[Ff]ailed to run Kubelet|run\.go|server\.go|remote_runtime|\"command failed\")[^\n]*(?:protocol \\*\"[^\"]*\\*\" not supported|only support unix socket endpoint|unsupported scheme|[Ff]ailed to parse endpoint|parse (?:endpoint|url)|endpoint is not set|invalid endpoint)'
      - 'dial unix (?P<socket>[^/\s\"\\:][^\s\"\\]*)'
      - 'dial unix (?:/\S*/)?: connect'
      - 'Error while dialing:? dial unix: missing address'
      - '\bendpoint=\"\" URL=\"unix://\"'

  kubelet.log.exited:
    component: kubelet
    title: The kubelet exited with an error
    in: [kubelet.journal*]
    pattern: 'kubelet\.service: (?:Main process exited, code=exited, status=[1-9]|Failed with result ''exit-code'')'

  kubelet.log.feature-gate:
    component: kubelet
    health: degraded
    title: Unrecognized kubelet feature gate
    in: [kubelet.journal*]
    pattern: (?i)\bunre\w+ed feature gate:? (?P<gate>\w+)

  kubelet.log.feature-gate-refused:
    component: kubelet
    title: A component rejects a feature gate
    in: [kubelet.journal*, apiserver.log, controller-manager.log, scheduler.log, kube-proxy.log]
    pattern: '(?:(?:Error:|error:|err=|[Ff]ailed to|invalid argument|[FE]\d{4} \d\d:)[^\n]*?un(?:recognized|known) feature[- ]gate(?: key)?:? |cannot set feature gate |feature[- ]gates?[^\n]{0,40}(?:was|has been|is) removed:? )\\*\"?(?P<gate>[A-Za-z]\w+)'

  kubelet.log.kubeadm-gave-up:
    component: kubelet
    title: kubeadm timed out waiting for the API server
    in: ['*']
    pattern: ^\s*- [Tt]he kubelet is not running\s*$|\[api-check\] The API server is not healthy after|kube-apiserver is not healthy after \d

  kubelet.log.kubelet-flag:
    component: kubelet
    title: The kubelet cannot parse its flags
    in: [kubelet.journal*, apiserver.log]
    pattern: '(?:[Ff]ailed to parse kubelet flag|kubelet(?:\.service)?\[\d+\]:[^\n]*|\bF\d{4} [^\n]*\bserver\.go:\d+\] )[^\n]*unknown (?:shorthand )?flag'

  kubelet.log.lenient:
    component: kubelet
    health: degraded
    title: Unknown fields in the kubelet configuration
    in: [kubelet.journal*]
    pattern: '[Uu]sing lenient decoding as strict decoding failed|strict decoding error: unknown field'

  kubelet.log.mirror-pod:
    component: kubelet
    health: healthy
    noise: true
    title: A static pod runs even if its mirror pod cannot be written to the API
    in: [kubelet.journal*]
    pattern: 'mirror pod|[Ff]ailed to get status for pod.*no relationship found'

  kubelet.log.network-not-ready:
    component: cni
    title: The runtime reports that the pod network is not ready
    in: [kubelet.journal*]
    pattern: NetworkPluginNotReady|cni plugin not initialized|cni (?:network )?config uninitialized|network plugin is not ready

  kubelet.log.never-healthy:
    component: kubelet
    title: kubeadm timed out waiting for a healthy kubelet
    in: ['*']
    pattern: \[kubelet-check\] The kubelet is not healthy after \d

  kubelet.log.no-bootstrap:
    component: kubelet
    title: The kubelet has no bootstrap kubeconfig to request a certificate
    in: [kubelet.journal*, apiserver.log]
    pattern: '[Uu]nable to load bootstrap kubeconfig: stat (?P<file>[^\s:]+): no such file'

  kubelet.log.pleg:
    component: runtime
    title: 'PLEG is not healthy: container status has not been updated for several minutes'
    in: [kubelet.journal*]
    pattern: 'PLEG is not healthy: pleg was last seen active (?P<ago>\S+) ago'

  kubelet.log.protect-kernel:
    component: kubelet
    title: A sysctl differs from the value the kubelet requires
    in: [kubelet.journal*, apiserver.log]
    pattern: '[Ii]nvalid kernel (?:flag:|parameter value) (?P<sysctl>[\w./]+)'

  kubelet.log.resolv-conf:
    component: kubelet
    title: The kubelet's resolv.conf does not exist
    in: [kubelet.journal*, workloads.events]
    pattern: 'open \\*"?(?P<file>/[^\s:"\\]*resolv[^\s:"\\/]*\.conf)\\*"?: no such file or directory'

  kubelet.log.rootfs-info:
    component: kubelet
    title: The kubelet cannot get root filesystem info
    in: [kubelet.journal*]
    pattern: '[Ff]ailed to get rootfs info: unable to find data (?:in memory cache|for container /)'

  kubelet.log.runtime-socket:
    component: runtime
    title: Cannot connect to the runtime socket
    in: [kubelet.journal*]
    pattern: 'dial unix (?P<socket>/[^:\s"\\]*(?:containerd|crio|docker)[^:\s"\\]*\.sock): (?:connect|getsockopt): (?:no such file or directory|connection refused)'

  kubelet.log.sandbox-changed:
    component: runtime
    health: degraded
    title: A pod sandbox died and is being recreated
    in: [kubelet.journal*]
    pattern: Pod sandbox changed, it will be killed and re-created

  kubelet.log.sandbox-image:
    component: runtime
    title: Sandbox image pull failed
    in: [kubelet.journal*, runtime.journal, workloads.events]
    pattern: '(?:[Ff]ailed to get sandbox image|[Uu]nable to pull (?:sandbox|pause) image|failed pulling image|[Ff]ailed to pull (?:sandbox|pause) image)[ :=\\"]+(?P<image>[^\s"\\]+)'

  kubelet.log.standalone:
    component: kubelet
    health: degraded
    title: A kubelet runs in standalone mode, without an API server
    in: [kubelet.journal*]
    pattern: '[Nn]o api server defined|[Ss]tandalone mode, no API client|Kubernetes client is nil|no API client|[Ss]tandalone mode,'

  kubelet.log.started:
    component: kubelet
    health: healthy
    noise: true
    title: systemd started the kubelet
    in: [kubelet.journal*]
    pattern: 'systemd\[1\]: Starting .*(?:Lightweight Kubernetes|Rancher Kubernetes Engine)|systemd\[1\]: Started .*[Kk]ubelet'

  kubelet.log.swap:
    component: kubelet
    title: The kubelet does not start with swap on
    in: [kubelet.journal*, apiserver.log]
    pattern: '[Rr]unning with swap on is not supported'

  kubelet.log.swap-listed:
    component: host
    health: degraded
    title: The kubelet detected swap
    in: [kubelet.journal*]
    pattern: \"Swap is on\" /proc/swaps contents=

  kubelet.log.typed-by-hand:
    component: kubelet
    health: degraded
    title: The kubelet was run manually from a shell
    in: [kubelet.installed]
    pattern:
      - '^[^\n]{0,80}(?:[#$%>] ?(?:sudo )?kubelet|[#$%>] *(?:sudo +)?/\S*bin/kubelet)(?: +--(?:config|kubeconfig|bootstrap-kubeconfig|cgroup-driver|fail-swap-on|v=|container-runtime|hostname-override|address|cluster-dns|pod-manifest-path|node-ip|register-node)\S*(?: [^-\s]\S*)?)* *(?:start|run|restart)? *$'
      - '^(?:sudo +)kubelet *$'

  kubelet.log.unknown-flag:
    component: kubelet
    title: Unknown kubelet flag
    in: [kubelet.journal*]
    pattern: 'unknown (?:shorthand )?flag: ''?(?P<flag>--?[A-Za-z0-9_-]+)'

  kubelet.log.registered:
    component: kubelet
    health: healthy
    title: The kubelet registered the node
    in: [kubelet.journal]
    pattern: Successfully registered node
