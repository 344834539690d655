signatures:
  static-pods.log.bad-argument:
    component: static-pods
    title: Control plane component rejects a flag value
    in: [apiserver.log*, etcd.log, controller-manager.log, scheduler.log]
    pattern: invalid argument \\*"(?P<value>[^"\\]*)\\*" for \\*"(?P<flag>--[A-Za-z0-9-]+)

  static-pods.log.flag-list:
    component: static-pods
    title: Control plane component reports an unknown flag
    in: [apiserver.log*, etcd.log, controller-manager.log, scheduler.log]
    pattern:
      - 'unknown flag: --{term.control-plane-flag}'
      - 'flag provided but not defined: -(?:experimental-\S+|initial-\S+|listen-\S+|advertise-\S+|enable-v2\S*|data-dir\S*|watch-progress\S*|feature-gates|peer-\S+|snapshot-\S+|auto-\S+|quota-\S+|cert-file|trusted-\S+)'

  static-pods.log.server-flag:
    component: static-pods
    title: Control plane component does not recognize a configured flag
    in: ['*']
    pattern: 'unknown flag: (?P<flag>--{term.server-only-flag})\b'

  static-pods.log.stopped-again:
    component: static-pods
    health: degraded
    title: kubelet repeatedly stops a control plane container
    in: ['*']
    pattern: 'Killing +(?:\S+ )?\(?x\d+ over \S+\)? +kubelet\S*(?: \S+)? +Stopping container (?:etcd|kube-apiserver|kube-scheduler|kube-controller-manager|kube-proxy)\b'

terms:
  control-plane-flag:
    - 'etcd-\S+'
    - 'insecure-port'
    - 'insecure-bind-address'
    - 'address'
    - 'port'
    - 'service-account-\S+'
    - 'enable-admission-plugins'
    - 'admission-control\S*'
    - 'authorization-\S+'
    - 'client-ca-file'
    - 'advertise-address'
    - 'secure-port'
    - 'feature-gat\S*'
    - 'experimental-encryption\S*'
    - 'kubelet-\S+'
    - 'proxy-client\S*'
    - 'requestheader-\S+'
    - 'tls-\S+'
    - 'runtime-config'
    - 'cloud-provider'
    - 'cloud-config'
    - 'pod-eviction-timeout'
    - 'enable-taint-manager'
    - 'horizontal-pod-autoscaler-\S+'
    - 'algorithm-provider'
    - 'policy-\S+'
    - 'deployment-controller-sync-period'
    - 'delete-collection-workers'
    - 'target-ram-mb'
    - 'basic-auth-file'
    - 'master-count'
    - 'audit-\S+'
    - 'leader-elect\S*'
    - 'cluster-cidr'
    - 'cluster-signing\S*'
    - 'allocate-node-cidrs'
  server-only-flag:
    - 'audit-[a-z-]+'
    - 'admission-control[a-z-]*'
    - 'insecure-(?:port|bind-address)'
    - 'etcd-[a-z-]+'
    - 'service-cluster-ip-range'
    - 'service-node-port-range'
    - 'service-account-[a-z-]+'
    - 'enable-swagger-ui'
    - 'kubelet-https'
    - 'runtime-config'
    - 'basic-auth-file'
    - 'token-auth-file'
    - 'oidc-[a-z-]+'
    - 'encryption-provider-config'
    - 'requestheader-[a-z-]+'
    - 'experimental-encryption-provider-config'
    - 'enable-admission-plugins'
    - 'disable-admission-plugins'
    - 'repair-malformed-updates'
    - 'apiserver-count'
    - 'endpoint-reconciler-type'
    - 'target-ram-mb'
    - 'experimental-cluster-signing-duration'
    - 'pod-eviction-timeout'
    - 'horizontal-pod-autoscaler-[a-z-]+'
    - 'deleting-pods-[a-z-]+'
    - 'register-retry-count'
    - 'algorithm-provider'
    - 'policy-config-file'
    - 'use-legacy-policy-config'
    - 'deployment-controller-sync-period'
    - 'enable-taint-manager'
    - 'concurrent-[a-z-]+-syncs'
    - 'storage-backend'
    - 'storage-media-type'
    - 'allow-metric-labels'
    - 'feature-gate'
