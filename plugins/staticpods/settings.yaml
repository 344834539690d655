# What fixes may do to settings (resources/docs/reference/packs.md, "Limits of a fix").
# https://kubernetes.io/docs/reference/command-line-tools-reference/
# https://etcd.io/docs/v3.5/op-guide/configuration/
settings:
  audit:
    title: audit
    protected: >-
      audit

  admission:
    title: admission
    protected: >-
      admission allow.?privileged

  authorization:
    title: authorization
    protected: >-
      authoriz rbac use-service-account-credentials

  encryption:
    title: encryption
    protected: >-
      encrypt kms tls cipher

  authentication:
    title: authentication
    protected: >-
      auth(?!oriz) anonymous oidc token service.?account(?!-cred) audiences requestheader kubeconfig cert
      (ca|key|crl).?file client.?key allowed.(cn|hostname) insecure read.?only.?port

  storage:
    title: storage
    protected: >-
      (data|wal|root).?dir data.?root ^root$ etcd.?(servers|prefix|data) storage quota.backend
      initial.(cluster|advertise) force.new.cluster cluster.reset datastore corrupt fsync ^RequiresMountsFor$

  isolation:
    title: isolation
    protected: >-
      ^(User|Group)$ ^(--)?address$ bind.?address ^Protect ^Private ^Restrict NoNewPrivileges Capabilit SystemCallFilter
      ^(ReadOnly|Inaccessible)Paths$ securityContext seccomp apparmor selinux protect-kernel unsafe.?sysctls

  hardening:
    hardening: >-
      audit (?<!disable-)admission-(plugins|control) authoriz use-service-account-credentials encryption-provider tls.?min cipher anonymous
      kubelet-certificate-authority client.?cert.?auth client.?ca.?file serverTLSBootstrap rotate.*cert service-account-lookup profiling
      read.?only.?port bind.?address allow.?privileged ^(Service\.)?(User|Group|Protect|Private|Restrict) NoNewPrivileges Capabilit
      SystemCallFilter (ReadOnly|Inaccessible)Paths securityContext seccomp apparmor selinux protect.?kernel automountServiceAccountToken
      ^kernel\.(kptr|dmesg|yama|unprivileged|randomize) ^fs\.protected
    weak: >-
      AlwaysAllow AlwaysAdmit disable-admission-plugins= token-auth-file= (anonymous|insecure|profiling|privilege)[^=]*=true
      (read.?only|insecure).?port=[1-9] bind.?address=(0\.0\.0\.0|::) tls.?min[^=]*=\D*1.?[01]$ cipher[^=]*=.*(CBC|3DES|RC4)
      (client.?cert.?auth|lookup|credentials|runAsNonRoot|readOnlyRoot|seccompDefault|protect.?kernel)[^=]*=false =Unconfined

  cluster:
    title: cluster
    protected: >-
      cluster.?(dns|domain|cidr) service.cluster.ip.range staticPodPath pod-manifest-path ^--config(-file|-dir)?$
      ^EnvironmentFile$ ^--cloud- provider.?id fail.?swap.?on manager.?policy

  feature-gates:
    in: [kubelet.journal*, apiserver.log*, controller-manager.log, scheduler.log]
    obsolete: >-
      APISelfSubjectReview AdvancedAuditing AllowInsecureBackendProxy AllowServiceLBStatusOnNonLB AppArmor
      AppArmorFields AttachVolumeLimit BalanceAttachedNodeVolumes BlockVolume BoundServiceAccountTokenVolume CPUManager
      CRIContainerLogRotation CSIBlockVolume CSIDriverRegistry CSIInlineVolume CSIMigration CSIMigrationAWS
      CSIMigrationAWSComplete CSIMigrationAzureDisk CSIMigrationAzureDiskComplete CSIMigrationAzureFile
      CSIMigrationAzureFileComplete CSIMigrationGCE CSIMigrationGCEComplete CSIMigrationOpenStack
      CSIMigrationOpenStackComplete CSIMigrationPortworx CSIMigrationvSphere CSIMigrationvSphereComplete CSINodeInfo
      CSIServiceAccountToken CSIStorageCapacity CSIVolumeFSGroupPolicy CSRDuration CloudDualStackNodeIPs ComponentSLIs
      ConfigurableFSGroupPolicy ControllerManagerLeaderMigration CronJobControllerV2 CronJobTimeZone
      DRAControlPlaneController DaemonSetUpdateSurge DefaultPodTopologySpread DelegateFSGroupToCSIDriver
      DevicePluginCDIDevices DevicePlugins DisableAcceleratorUsageMetrics DisableCloudProviders
      DisableKubeletCloudCredentialProviders DownwardAPIHugePages DryRun DynamicAuditing DynamicKubeletConfig
      EnableEquivalenceClassCache EndpointSlice EndpointSliceNodeName EndpointSliceProxying
      EndpointSliceTerminatingCondition EphemeralContainers EvenPodsSpread ExpandCSIVolumes ExpandInUsePersistentVolumes
      ExpandPersistentVolumes ExpandedDNSConfig ExperimentalHostUserNamespaceDefaulting ExternalPolicyForExternalIP
      GRPCContainerProbe GenericEphemeralVolume HPAContainerMetrics HugePageStorageMediumSize HyperVContainer
      IPTablesOwnershipCleanup IPv6DualStack IdentifyPodOS ImmutableEphemeralVolumes InTreePluginPortworxUnregister
      IndexedJob IngressClassNamespacedParams JobMutableNodeSchedulingDirectives JobPodFailurePolicy
      JobTrackingWithFinalizers KMSv2 KMSv2KDF KubeProxyDrainingTerminatingNodes KubeletCredentialProviders
      KubeletPodResources KubeletPodResourcesGetAllocatable LegacyNodeRoleBehavior LegacyServiceAccountTokenCleanUp
      LegacyServiceAccountTokenNoAutoGeneration LegacyServiceAccountTokenTracking LocalStorageCapacityIsolation
      MinDomainsInPodTopologySpread MinimizeIPTablesRestore MixedProtocolLBService MultiCIDRRangeAllocator
      NamespaceDefaultLabelName NetworkPolicyEndPort NetworkPolicyStatus NewVolumeManagerReconstruction
      NodeDisruptionExclusion NodeLease NodeOutOfServiceVolumeDetach NonPreemptingPriority OpenAPIV3
      PDBUnhealthyPodEvictionPolicy PersistentVolumeLastPhaseTransitionTime PodAffinityNamespaceSelector
      PodDisruptionBudget PodHasNetworkCondition PodHostIPs PodOverhead PodPriority PodSecurity PreferNominatedNode
      ProbeTerminationGracePeriod ProxyTerminatingEndpoints RemoveSelfLink ResourceLimitsPriorityFunction
      RetroactiveDefaultStorageClass RootCAConfigMap RotateKubeletClientCertificate RunAsGroup RuntimeClass SCTPSupport
      SeccompDefault SecurityContextDeny SelectorIndex ServerSideApply ServerSideFieldValidation
      ServiceAccountIssuerDiscovery ServiceAppProtocol ServiceIPStaticSubrange ServiceInternalTrafficPolicy
      ServiceLBNodePortControl ServiceLoadBalancerClass ServiceLoadBalancerFinalizer ServiceNodeExclusion
      ServiceTopology SetHostnameAsFQDN SizeMemoryBackedVolumes StableLoadBalancerNodeSet StartupProbe
      StatefulSetMinReadySeconds StorageObjectInUseProtection StreamingProxyRedirects SupportIPVSProxyMode
      SupportNodePidsLimit SupportPodPidsLimit SuspendJob Sysctls TTLAfterFinished TaintBasedEvictions TokenRequest
      TokenRequestProjection TopologyManager UserNamespacesPodSecurityStandards UserNamespacesStatelessPodsSupport
      ValidateProxyRedirects ValidatingAdmissionPolicy VolumeCapacityPriority VolumePVCDataSource
      VolumeSnapshotDataSource VolumeSubpath VolumeSubpathEnvExpansion WarningHeaders WatchBookmark
      WindowsEndpointSliceProxying WindowsGMSA WindowsHostProcessContainers WindowsRunAsUserName
      ZeroLimitedNominalConcurrencyShares

  klog:
    in: [kubelet.journal*, apiserver.log*, controller-manager.log, scheduler.log]
    obsolete: >-
      add-dir-header alsologtostderr log-backtrace-at log-dir log-file log-file-max-size logtostderr one-output
      skip-headers skip-log-headers stderrthreshold

  etcd:
    in: [etcd.log]
    # Without force-new-cluster and unsafe-no-fsync: a correction must not turn them on.
    known: >-
      advertise-client-urls auth-token auth-token-ttl auto-compaction-mode auto-compaction-retention auto-tls
      backend-batch-interval backend-batch-limit bcrypt-cost cert-file cipher-suites client-cert-allowed-hostname
      client-cert-auth client-cert-file client-crl-file client-key-file cors data-dir discovery discovery-fallback
      discovery-proxy discovery-srv discovery-srv-name election-timeout enable-pprof feature-gates
      grpc-keepalive-interval grpc-keepalive-min-time grpc-keepalive-timeout heartbeat-interval host-whitelist
      initial-advertise-peer-urls initial-cluster initial-cluster-state initial-cluster-token
      initial-election-tick-advance key-file listen-client-http-urls listen-client-urls listen-metrics-urls
      listen-peer-urls log-level log-outputs logger max-concurrent-streams max-request-bytes max-snapshots max-txn-ops
      max-wals metrics name peer-auto-tls peer-cert-allowed-cn peer-cert-allowed-hostname peer-cert-file
      peer-client-cert-auth peer-client-cert-file peer-client-key-file peer-crl-file peer-key-file peer-trusted-ca-file
      pre-vote proxy proxy-dial-timeout proxy-failure-wait proxy-read-timeout proxy-refresh-interval proxy-write-timeout
      quota-backend-bytes snapshot-count strict-reconfig-check tls-max-version tls-min-version trusted-ca-file wal-dir
      watch-progress-notify-interval
    obsolete: >-
      enable-v2 experimental-enable-v2v3 log-package-levels debug
    renamed: >-
      log-output=log-outputs

  kube-apiserver:
    in: [apiserver.log*]
    known: >-
      admission-control admission-control-config-file advertise-address allow-privileged anonymous-auth api-audiences
      apiserver-count audit-log-batch-buffer-size audit-log-batch-max-size audit-log-batch-max-wait
      audit-log-batch-throttle-burst audit-log-batch-throttle-enable audit-log-batch-throttle-qps audit-log-compress
      audit-log-format audit-log-maxage audit-log-maxbackup audit-log-maxsize audit-log-mode audit-log-path
      audit-log-truncate-enabled audit-log-truncate-max-batch-size audit-log-truncate-max-event-size audit-log-version
      audit-policy-file audit-webhook-batch-buffer-size audit-webhook-batch-max-size audit-webhook-batch-max-wait
      audit-webhook-batch-throttle-burst audit-webhook-batch-throttle-enable audit-webhook-batch-throttle-qps
      audit-webhook-config-file audit-webhook-initial-backoff audit-webhook-mode audit-webhook-truncate-enabled
      audit-webhook-truncate-max-batch-size audit-webhook-truncate-max-event-size audit-webhook-version
      authentication-config authentication-token-webhook-cache-ttl authentication-token-webhook-config-file
      authentication-token-webhook-version authorization-config authorization-mode authorization-policy-file
      authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl
      authorization-webhook-config-file authorization-webhook-version bind-address cert-dir client-ca-file
      contention-profiling cors-allowed-origins default-not-ready-toleration-seconds
      default-unreachable-toleration-seconds default-watch-cache-size delete-collection-workers
      disable-admission-plugins egress-selector-config-file enable-admission-plugins enable-aggregator-routing
      enable-bootstrap-token-auth enable-garbage-collector enable-priority-and-fairness encryption-provider-config
      encryption-provider-config-automatic-reload endpoint-reconciler-type etcd-cafile etcd-certfile
      etcd-compaction-interval etcd-count-metric-poll-period etcd-db-metric-poll-interval etcd-healthcheck-timeout
      etcd-keyfile etcd-prefix etcd-servers etcd-servers-overrides event-ttl external-hostname feature-gates
      goaway-chance http2-max-streams-per-connection identity-lease-duration-seconds
      identity-lease-renew-interval-seconds kubelet-certificate-authority kubelet-client-certificate kubelet-client-key
      kubelet-preferred-address-types kubelet-timeout kubernetes-service-node-port livez-grace-period
      log-flush-frequency logging-format max-connection-bytes-per-sec max-mutating-requests-inflight
      max-requests-inflight min-request-timeout oidc-ca-file oidc-client-id oidc-groups-claim oidc-groups-prefix
      oidc-issuer-url oidc-required-claim oidc-signing-algs oidc-username-claim oidc-username-prefix permit-port-sharing
      profiling proxy-client-cert-file proxy-client-key-file request-timeout requestheader-allowed-names
      requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers
      requestheader-username-headers runtime-config secure-port service-account-extend-token-expiration
      service-account-issuer service-account-jwks-uri service-account-key-file service-account-lookup
      service-account-max-token-expiration service-account-signing-key-file service-cluster-ip-range
      service-node-port-range show-hidden-metrics-for-version shutdown-delay-duration storage-backend storage-media-type
      tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file tls-sni-cert-key token-auth-file
      tracing-config-file vmodule watch-cache watch-cache-sizes
    obsolete: >-
      insecure-port insecure-bind-address address port kubelet-https basic-auth-file enable-swagger-ui
      repair-malformed-updates target-ram-mb deserialization-cache-size master-service-namespace cloud-provider
      cloud-config
    renamed: >-
      experimental-encryption-provider-config=encryption-provider-config service-account-api-audiences=api-audiences

  kube-controller-manager:
    in: [controller-manager.log]
    known: >-
      allocate-node-cidrs attach-detach-reconcile-sync-period authentication-kubeconfig authentication-skip-lookup
      authentication-token-webhook-cache-ttl authentication-tolerate-lookup-failure authorization-always-allow-paths
      authorization-kubeconfig authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl
      bind-address cert-dir cidr-allocator-type client-ca-file cloud-config cloud-provider cluster-cidr cluster-name
      cluster-signing-cert-file cluster-signing-duration cluster-signing-key-file
      cluster-signing-kube-apiserver-client-cert-file cluster-signing-kube-apiserver-client-key-file
      cluster-signing-kubelet-client-cert-file cluster-signing-kubelet-client-key-file
      cluster-signing-kubelet-serving-cert-file cluster-signing-kubelet-serving-key-file
      cluster-signing-legacy-unknown-cert-file cluster-signing-legacy-unknown-key-file concurrent
      concurrent-deployment-syncs concurrent-endpoint-syncs concurrent-gc-syncs concurrent-namespace-syncs
      concurrent-replicaset-syncs concurrent-resource-quota-syncs concurrent-service-endpoint-syncs
      concurrent-service-syncs concurrent-serviceaccount-token-syncs concurrent-statefulset-syncs
      concurrent-ttl-after-finished-syncs configure-cloud-routes contention-profiling controller-start-interval
      controllers deployment-controller-sync-period disable-attach-detach-reconcile-sync enable-dynamic-provisioning
      enable-garbage-collector enable-hostpath-provisioner endpoint-updates-batch-period
      endpointslice-updates-batch-period external-cloud-volume-plugin feature-gates flex-volume-plugin-dir
      horizontal-pod-autoscaler-cpu-initialization-period horizontal-pod-autoscaler-downscale-stabilization
      horizontal-pod-autoscaler-initial-readiness-delay horizontal-pod-autoscaler-sync-period
      horizontal-pod-autoscaler-tolerance http2-max-streams-per-connection kube-api-burst kube-api-content-type
      kube-api-qps kubeconfig large-cluster-size-threshold leader-elect leader-elect-lease-duration
      leader-elect-renew-deadline leader-elect-resource-lock leader-elect-resource-name leader-elect-resource-namespace
      leader-elect-retry-period log-flush-frequency logging-format master max-endpoints-per-slice min-resync-period
      mirroring-concurrent-service-endpoint-syncs mirroring-endpointslice-updates-batch-period
      mirroring-max-endpoints-per-subset namespace-sync-period node-cidr-mask-size node-cidr-mask-size-ipv4
      node-cidr-mask-size-ipv6 node-eviction-rate node-monitor-grace-period node-monitor-period
      node-startup-grace-period permit-port-sharing profiling pv-recycler-increment-timeout-nfs
      pv-recycler-minimum-timeout-hostpath pv-recycler-minimum-timeout-nfs pv-recycler-pod-template-filepath-hostpath
      pv-recycler-pod-template-filepath-nfs pv-recycler-timeout-increment-hostpath pvclaimbinder-sync-period
      requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix
      requestheader-group-headers requestheader-username-headers resource-quota-sync-period root-ca-file
      route-reconciliation-period secondary-node-eviction-rate secure-port service-account-private-key-file
      service-cluster-ip-range show-hidden-metrics-for-version terminated-pod-gc-threshold tls-cert-file
      tls-cipher-suites tls-min-version tls-private-key-file tls-sni-cert-key unhealthy-zone-threshold
      use-service-account-credentials vmodule
    obsolete: >-
      port address pod-eviction-timeout enable-taint-manager deleting-pods-qps deleting-pods-burst register-retry-count
      volume-host-cidr-denylist volume-host-allow-local-loopback horizontal-pod-autoscaler-upscale-delay
      horizontal-pod-autoscaler-downscale-delay
    renamed: >-
      experimental-cluster-signing-duration=cluster-signing-duration

  kube-scheduler:
    in: [scheduler.log]
    known: >-
      authentication-kubeconfig authentication-skip-lookup authentication-token-webhook-cache-ttl
      authentication-tolerate-lookup-failure authorization-always-allow-paths authorization-kubeconfig
      authorization-webhook-cache-authorized-ttl authorization-webhook-cache-unauthorized-ttl bind-address cert-dir
      client-ca-file config contention-profiling feature-gates hard-pod-affinity-symmetric-weight
      http2-max-streams-per-connection kube-api-burst kube-api-content-type kube-api-qps kubeconfig leader-elect
      leader-elect-lease-duration leader-elect-renew-deadline leader-elect-resource-lock leader-elect-resource-name
      leader-elect-resource-namespace leader-elect-retry-period lock-object-name lock-object-namespace
      log-flush-frequency logging-format master permit-port-sharing policy-config-file policy-configmap
      policy-configmap-namespace profiling requestheader-allowed-names requestheader-client-ca-file
      requestheader-extra-headers-prefix requestheader-group-headers requestheader-username-headers scheduler-name
      secure-port show-hidden-metrics-for-version tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file
      tls-sni-cert-key use-legacy-policy-config vmodule write-config-to
    obsolete: >-
      port address algorithm-provider

  kubelet:
    in: [kubelet.journal*]
    known: >-
      address allowed-unsafe-sysctls anonymous-auth application-metrics-count-limit authentication-token-webhook
      authentication-token-webhook-cache-ttl authorization-mode authorization-webhook-cache-authorized-ttl
      authorization-webhook-cache-unauthorized-ttl boot-id-file bootstrap-kubeconfig cert-dir cgroup-driver cgroup-root
      cgroups-per-qos client-ca-file cloud-config cloud-provider cluster-dns cluster-domain config config-dir
      container-hints container-log-max-files container-log-max-size container-runtime-endpoint containerd
      containerd-namespace contention-profiling cpu-cfs-quota cpu-cfs-quota-period cpu-manager-policy
      cpu-manager-reconcile-period docker-env-metadata-whitelist docker-tls docker-tls-ca docker-tls-cert docker-tls-key
      enable-controller-attach-detach enable-debugging-handlers enable-load-reader enable-server
      enforce-node-allocatable event-burst event-qps event-storage-age-limit event-storage-event-limit eviction-hard
      eviction-max-pod-grace-period eviction-minimum-reclaim eviction-pressure-transition-period eviction-soft
      eviction-soft-grace-period exit-on-lock-contention fail-cgroupv1 fail-swap-on feature-gates file-check-frequency
      global-housekeeping-interval hairpin-mode healthz-bind-address healthz-port hostname-override
      housekeeping-interval http-check-frequency image-credential-provider-bin-dir image-credential-provider-config
      image-gc-high-threshold image-gc-low-threshold image-service-endpoint keep-terminated-pod-volumes
      kernel-memcg-notification kube-api-burst kube-api-content-type kube-api-qps kube-reserved kube-reserved-cgroup
      kubeconfig kubelet-cgroups lock-file log-cadvisor-usage log-flush-frequency logging-format machine-id-file
      make-iptables-util-chains manifest-url manifest-url-header master-service-namespace max-open-files max-pods
      maximum-dead-containers maximum-dead-containers-per-container minimum-container-ttl-duration
      minimum-image-ttl-duration node-ip node-labels node-status-max-images node-status-update-frequency oom-score-adj
      pod-cidr pod-manifest-path pod-max-pids pods-per-core port protect-kernel-defaults provider-id qos-reserved
      read-only-port register-node register-schedulable register-with-taints registry-burst registry-qps reserved-cpus
      resolv-conf root-dir rotate-certificates rotate-server-certificates runonce runtime-cgroups
      runtime-request-timeout seccomp-default seccomp-profile-root serialize-image-pulls
      streaming-connection-idle-timeout sync-frequency system-cgroups system-reserved system-reserved-cgroup
      tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file topology-manager-policy
      topology-manager-scope vmodule volume-plugin-dir volume-stats-agg-period
    obsolete: >-
      network-plugin network-plugin-mtu cni-conf-dir cni-bin-dir cni-cache-dir container-runtime docker docker-endpoint
      docker-root docker-only image-pull-progress-deadline pod-infra-container-image dynamic-config-dir
      non-masquerade-cidr cadvisor-port allow-privileged bootstrap-checkpoint-path chaos-chance really-crash-for-testing
      enable-cadvisor-json-endpoints redirect-container-streaming iptables-masquerade-bit iptables-drop-bit
      require-kubeconfig experimental-dockershim-root-directory experimental-check-node-capabilities-before-mount
    renamed: >-
      experimental-bootstrap-kubeconfig=bootstrap-kubeconfig
      experimental-kernel-memcg-notification=kernel-memcg-notification
