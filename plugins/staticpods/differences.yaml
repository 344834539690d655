# Defaults of kubeadm 1.20 to 1.36 and the packages, one `unless` row per line. Other settings are reported only when something
# fails. `keep`: settings for data, addresses or user access, which no fix rolls back. The probe static-pods.omissions reports
# defaults that are missing.
errors:
  apiserver-differs:
    order: 80
    kind: difference
    in: [apiserver.manifest]
    line: '^(?:- )?(?P<object>["\x27]?--\S+|(?:image|scheme|port|containerPort|host|readOnly): .+|path: /(?:health|live|read)\S*)'
    unless:
      - '--(?:v|vmodule|profiling|logging-format|audit-log-max\w+|terminated-pod-gc-threshold|event-ttl)=\S*'
      - '--advertise-address=(?:(?:[2-9]\d*|1\d?|1[013-9]\d|12[0-689])(?:\.\d+){3}|[\da-f:]+)'
      - '--allow-privileged=true'
      - '--authorization-mode=Node,RBAC'
      - '--client-ca-file={path.pki}/ca.crt'
      - '--enable-admission-plugins=NodeRestriction'
      - '--enable-bootstrap-token-auth=(?:true|withheld)'
      - '--etcd-cafile={path.etcd-ca-cert}'
      - '--etcd-certfile={path.apiserver-etcd-client-cert}'
      - '--etcd-keyfile={path.apiserver-etcd-client-key}'
      - '--etcd-servers=https://127.0.0.1:2379'
      - '--insecure-port=0'
      - '--kubelet-client-certificate={path.pki}/apiserver-kubelet-client.crt'
      - '--kubelet-client-key={path.pki}/apiserver-kubelet-client.key'
      - '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname'
      - '--proxy-client-cert-file={path.pki}/front-proxy-client.crt'
      - '--proxy-client-key-file={path.pki}/front-proxy-client.key'
      - '--requestheader-allowed-names=front-proxy-client'
      - '--requestheader-client-ca-file={path.pki}/front-proxy-ca.crt'
      - '--requestheader-\S+-headers\S*=X-Remote-\S+'
      - '--secure-port=6443'
      - '--service-account-issuer=https://kubernetes.default.svc\S*'
      - '--service-account-key-file={path.pki}/sa.pub'
      - '--service-account-signing-key-file={path.pki}/sa.key'
      - '--service-cluster-ip-range=10.96.0.0/12'
      - '--tls-cert-file={path.pki}/apiserver.crt'
      - '--tls-private-key-file={path.pki}/apiserver.key'
      - 'scheme: HTTPS'
      - 'path: /(?:healthz|livez|readyz)'
      - '(?:port|containerPort): (?:6443|probe-port)'
      - 'image: \S+/kube-apiserver:v1\.\d\d\.\d\d?'
      - 'host: [\d.:a-f]+'
      - 'readOnly: true'
    keep: '--(?:encryption-|service-cluster-ip-range|service-account-(?:key|signing|issuer)|etcd-servers=\S*,|etcd-prefix|oidc-|auth\w+-(?:webhook-)?config|audit-(?:log|webhook))'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the kube-apiserver manifest and check that the component starts.
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/']

  etcd-differs:
    order: 80
    kind: difference
    in: [etcd.manifest]
    line: '^(?:- )?(?P<object>["\x27]?--\S+|(?:image|scheme|port|containerPort|host|readOnly): .+|path: /(?:health|live|read)\S*)'
    unless:
      - '--(?:name|initial-cluster|initial-cluster-state|log-level|experimental-initial-corrupt-check|\S*watch-progress-notify-interval)=\S+'
      - '--advertise-client-urls=https://\S+:2379'
      - '--(?:initial-advertise|listen)-peer-urls=https://[\d.:a-f\[\]]+:2380'
      - '--listen-client-urls=https://127.0.0.1:2379,https://[\d.:a-f\[\]]+:2379'
      - '--listen-metrics-urls=http://127.0.0.1:2381'
      - '--cert-file={path.pki}/etcd/server.crt'
      - '--key-file={path.pki}/etcd/server.key'
      - '--peer-cert-file={path.pki}/etcd/peer.crt'
      - '--peer-key-file={path.pki}/etcd/peer.key'
      - '--(?:peer-)?trusted-ca-file={path.pki}/etcd/ca.crt'
      - '--(?:peer-)?client-cert-auth=true'
      - '--data-dir={path.etcd-data}'
      - '--snapshot-count=10000'
      - '--feature-gates=InitialCorruptCheck=true'
      - 'scheme: HTTP'
      - 'path: /(?:health(?:\?\S+)?|livez|readyz)'
      - '(?:port|containerPort): (?:2381|probe-port)'
      - 'image: \S+/etcd:3\.\d+\.\d+-\d+'
      - 'host: 127.0.0.1'
    keep: '--(?:data-dir|wal-dir|force-new-cluster|initial-|quota-)'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the etcd manifest and check that the component starts.
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/']

  manager-differs:
    order: 80
    kind: difference
    in: [controller-manager.manifest]
    line: '^(?:- )?(?P<object>["\x27]?--\S+|(?:image|scheme|port|containerPort|host|readOnly): .+|path: /(?:health|live|read)\S*)'
    unless:
      - '--(?:v|vmodule|profiling|logging-format|audit-log-max\w+|terminated-pod-gc-threshold|event-ttl)=\S*'
      - '--allocate-node-cidrs=true'
      - '--(?:authentication-|authorization-)?kubeconfig={path.kubernetes}/controller-manager.conf'
      - '--bind-address=127.0.0.1'
      - '--(?:client-ca|root-ca|cluster-signing-cert)-file={path.pki}/ca.crt'
      - '--cluster-signing-key-file={path.pki}/ca.key'
      - '--cluster-cidr=[\d.]+/(?:[89]|1\d|2[0-2])(?:,\S+)?'
      - '--cluster-name=\S+'
      - '--controllers=\*,bootstrapsigner,tokencleaner'
      - '--leader-elect=true'
      - '--node-cidr-mask-size=24'
      - '--port=0'
      - '--requestheader-client-ca-file={path.pki}/front-proxy-ca.crt'
      - '--service-account-private-key-file={path.pki}/sa.key'
      - '--service-cluster-ip-range=10.96.0.0/12'
      - '--use-service-account-credentials=(?:true|withheld)'
      - 'scheme: HTTPS'
      - 'path: /(?:healthz|livez|readyz)'
      - '(?:port|containerPort): (?:10257|probe-port)'
      - 'image: \S+/kube-controller-manager:v1\.\d\d\.\d\d?'
      - 'host: 127.0.0.1'
      - 'readOnly: true'
    keep: '--(?:cluster-cidr|service-cluster-ip-range|cloud-)'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the kube-controller-manager manifest and check that the component starts.
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/']

  scheduler-differs:
    order: 80
    kind: difference
    in: [scheduler.manifest]
    line: '^(?:- )?(?P<object>["\x27]?--\S+|(?:image|scheme|port|containerPort|host|readOnly): .+|path: /(?:health|live|read)\S*)'
    unless:
      - '--(?:v|vmodule|profiling|logging-format|audit-log-max\w+|terminated-pod-gc-threshold|event-ttl)=\S*'
      - '--(?:authentication-|authorization-)?kubeconfig={path.kubernetes}/scheduler.conf'
      - '--bind-address=127.0.0.1'
      - '--leader-elect=true'
      - '--port=0'
      - 'scheme: HTTPS'
      - 'path: /(?:healthz|livez|readyz)'
      - '(?:port|containerPort): (?:10259|probe-port)'
      - 'image: \S+/kube-scheduler:v1\.\d\d\.\d\d?'
      - 'host: 127.0.0.1'
      - 'readOnly: true'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the kube-scheduler manifest and check that the component starts.
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/']

  manifest-differs:
    order: 80
    kind: difference
    in: [apiserver.manifest, etcd.manifest, controller-manager.manifest, scheduler.manifest]
    line: '^(?:- )?(?P<object>[a-z]\w*: \S.*)'
    unless:
      - '(?:image|scheme|port|containerPort|host|readOnly): .+'
      - 'apiVersion: v1'
      - 'kind: Pod'
      - 'creationTimestamp: null'
      - '(?:status|resources): \{\}'
      - 'namespace: kube-system'
      - 'tier: control-plane'
      - '(?:name|component): (?:etcd|kube-apiserver|kube-controller-manager|kube-scheduler)'
      - 'name: (?:probe-port|kubeconfig|flexvolume-dir|etcd-data|\S+-certs|\S+-certificates|etc-pki\S*)'
      - 'imagePullPolicy: IfNotPresent'
      - 'failureThreshold: (?:3|8|18|24)'
      - 'initialDelaySeconds: 10'
      - 'periodSeconds: 10?'
      - 'timeoutSeconds: 15'
      - 'protocol: TCP'
      - 'path: /(?:health|live|read)\S*'
      - 'cpu: (?:100|200|250)m'
      - '(?:memory|ephemeral-storage): 100Mi'
      - 'hostNetwork: true'
      - 'priority: 2000001000'
      - 'priorityClassName: system-(?:node|cluster)-critical'
      - 'type: (?:RuntimeDefault|DirectoryOrCreate|FileOrCreate)'
      - '(?:mountPath|path): (?:/etc/(?:ssl/certs|ca-certificates|pki\S*)|/usr/(?:local/)?share/ca-certificates|/usr/libexec/\S+)'
      - '(?:mountPath|path): (?:{path.pki}(?:/etcd)?|{path.kubernetes}/(?:scheduler|controller-manager).conf|{path.etcd-data})'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the manifest and check that the component starts.
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/']

  setting-omitted:
    order: 80
    kind: difference
    in: [static-pods.omissions]
    line: '^(?P<object>without \S.*)'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the configuration file and check that the component starts.
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/']

  kubeconfig-differs:
    order: 80
    kind: difference
    in: [certificates.kubeconfigs, kubelet.kubeconfig]
    line: '^(?P<object>(?:server|current-context|tls-server-name|proxy-url|command|as): .*)'
    unless:
      - 'server: https://(?:[\d.]+|localhost):6443'
      - 'current-context: (?:default-context|(?:system:\S+|kubernetes-(?:super-)?admin)@\S+)'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the kubeconfig and check that the component starts.
    sources: ['https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/']

  unit-differs:
    order: 80
    kind: difference
    in: ['*.unit-files']
    line: '^(?P<object>[A-Z]\w+=\S.*)'
    unless:
      - '(?:Description|Documentation|Wants|After|Before|WantedBy|Alias|ExecReload|RestartSec|StartLimit\w+|OOMScoreAdjust|\w+Accounting)=.*'
      - 'ExecStart=/\S*bin/(?:kubelet|containerd|crio)(?: \$\w+| \\)*'
      - 'Restart=(?:always|on-failure|on-abnormal)'
      - 'Delegate=yes'
      - 'KillMode=process'
      - 'Type=notify'
      - '(?:EnvironmentFile|Exec\w+)=-/.*'
      - '\w+=(?:infinity|1048576)'
      - 'Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig={path.bootstrap-kubeconfig} --kubeconfig={path.kubelet-kubeconfig}"'
      - 'Environment="KUBELET_CONFIG_ARGS=--config={path.kubelet-config}"'
    keep: '\.service |/10-kubeadm\.conf '
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the systemd unit and check that the component starts.
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.unit.html']

  kubelet-differs:
    order: 80
    kind: difference
    in: [kubelet.config]
    line: '^(?P<object>[a-zA-Z][\w./-]+:.*)'
    unless:
      - '\w+: (?:0s|\{\})'
      - '(?:flushFrequency|verbosity|infoBufferSize): .*'
      - '(?:authentication|authorization|anonymous|webhook|x509|clusterDNS|logging|options|json|text):'
      - 'apiVersion: kubelet.config.k8s.io/v1beta1'
      - 'kind: KubeletConfiguration'
      - 'enabled: (?:true|false)'
      - 'mode: Webhook'
      - 'clientCAFile: {path.pki}/ca.crt'
      - 'cgroupDriver: (?:systemd|cgroupfs)'
      - 'clusterDomain: cluster.local'
      - 'failCgroupV1: false'
      - 'containerRuntimeEndpoint: (?:""|unix://(?:/var)?/run/(?:containerd/containerd|crio/crio|cri-dockerd).sock)'
      - 'healthzBindAddress: 127.0.0.1'
      - 'healthzPort: 10248'
      - 'imageGC\w+Percent: [6-9]\d'
      - 'resolvConf: /run/systemd/resolve/resolv.conf'
      - 'rotateCertificates: true'
      - 'staticPodPath: {path.manifests}'
    keep: ' (?:clusterDomain|failSwapOn|\w+ManagerPolicy|providerID):'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the kubelet configuration and check that the component starts.
    sources: ['https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/']

  kubelet-flags-differ:
    order: 80
    kind: difference
    in: [kubelet.flags]
    line: '^(?P<object>KUBELET_\w+=.*--.*)'
    unless:
      - 'KUBELET_\w+="?(?: ?--(?:container-runtime=remote|container-runtime-endpoint=(?:unix://)?(?:/var)?/run/(?:containerd/containerd|crio/crio|cri-dockerd).sock|(?:node-ip|pod-infra-container-image|network-plugin|v)=[^\s"]+))*"?'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the kubelet flags and check that the component starts.
    sources: ['https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/']

  containerd-differs:
    order: 80
    kind: difference
    in: [runtime.differences]
    line: '^(?P<object>\S+ = .*)'
    unless:
      - '(?:SystemdCgroup|restrict_oom_score_adj) = true'
      - 'sandbox(?:_image)? = .(?:registry.k8s.io|k8s.gcr.io)/pause:3\.\d+(?:\.\d)?.'
      - 'version = [23]'
      - 'config_path = ./etc/containerd/certs.d.'
      - '(?:bin|conf)_dir = .(?:/opt/cni/bin|/usr/lib/cni|/etc/cni/net.d).'
      - 'bin_dirs = \[.(?:/opt/cni/bin|/usr/lib/cni).\]'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the containerd configuration and check that the component starts.
    sources: ['https://github.com/containerd/containerd/blob/main/docs/cri/config.md']

  proxy-differs:
    order: 80
    kind: difference
    in: [kube-proxy.config]
    line: '^(?P<object>[a-zA-Z][\w.]+: \S.*)'
    unless:
      - '\w+: (?:0s?|"0?"|null|false|\{\})'
      - 'apiVersion: (?:v1|kubeproxy.config.k8s.io/v1alpha1)'
      - 'kind: (?:Config|KubeProxyConfiguration)'
      - 'bindAddress: 0.0.0.0'
      - 'clusterCIDR: \S+'
      - 'mode: iptables'
      - 'kubeconfig: /var/lib/kube-proxy/kubeconfig.conf'
      - 'server: https://\S+:6443'
      - '(?:certificate-authority|tokenFile): (?:/var/run/secrets/\S+|withheld)'
      - '(?:name|cluster|namespace|user|current-context): default'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the kube-proxy configuration and check that the component starts.
    sources: ['https://kubernetes.io/docs/reference/config-api/kube-proxy-config.v1alpha1/']

  # There are no defaults to compare with, so only a setting that the error names counts.
  cni-differs:
    order: 80
    kind: difference
    suspected: true
    in: [cni.config]
    line: '^(?P<object>".+)'
    unless:
      - '"(?:name|nodename|kubeconfig|log\w+|datastore_type|k8s_\w+)": *\S+'
      - '"type": *"(?:bridge|host-local|loopback|portmap|calico(?:-ipam)?|flannel|cilium-cni|multus\S*|k8s)"'
      - '"bridge": *"cni0"'
      - '"dst": *"0.0.0.0/0"'
      - '"(?:isGateway|isDefaultGateway|ipMasq|portMappings|snat)": *true'
    keep: '.'
    title: '{component} config was changed before the failure and differs from the defaults'
    why: >-
      The file changed in the last 24 hours and differs from the kubeadm and package defaults. It is used by the failing component or one of its
      dependencies.
    steps:
      - text: Roll back the change to the CNI configuration and check that the component starts.
    sources: ['https://kubernetes.io/docs/reference/config-api/kube-proxy-config.v1alpha1/']
