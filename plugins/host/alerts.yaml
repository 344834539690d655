# Prometheus alerts and their likely causes. The order is a judgment of which is more frequent.
alerts:
  # kubernetes-mixin: workloads
  KubePodCrashLooping: {causes: [workload-crash-loop, workload-oom-killed, workload-bad-command, image-architecture-mismatch]}
  KubePodNotReady: {causes: [workload-unschedulable, workload-image-pull, workload-config-missing, cni-config-missing]}
  KubeContainerWaiting: {causes: [workload-image-pull, workload-config-missing, workload-bad-command, host-local-ip-leak]}
  KubeDeploymentReplicasMismatch: {causes: [workload-crash-loop, workload-unschedulable, workload-image-pull, workload-refused-by-rule]}
  KubeDeploymentRolloutStuck: {causes: [workload-image-pull, workload-crash-loop, workload-unschedulable, workload-refused-by-rule]}
  KubeDeploymentGenerationMismatch: {causes: [component-kubeconfig-stale, core-controller-disabled]}
  KubeStatefulSetReplicasMismatch: {causes: [workload-unschedulable, workload-crash-loop, workload-image-pull, node-down]}
  KubeStatefulSetGenerationMismatch: {causes: [component-kubeconfig-stale, core-controller-disabled]}
  KubeStatefulSetUpdateNotRolledOut: {causes: [workload-crash-loop, workload-image-pull, workload-unschedulable, workload-config-missing]}
  KubeDaemonSetRolloutStuck: {causes: [node-down, workload-crash-loop, workload-image-pull, workload-unschedulable]}
  KubeDaemonSetNotScheduled: {causes: [workload-refused-by-rule, workload-unschedulable, webhook-backend-unreachable]}
  KubeDaemonSetMisScheduled: {causes: [node-down, kubelet-stopped]}
  KubeJobFailed: {causes: [workload-crash-loop, workload-oom-killed, workload-bad-command, workload-image-pull]}
  KubeJobNotCompleted: {causes: [workload-image-pull, workload-unschedulable, workload-config-missing]}
  KubePdbNotEnoughHealthyPods: {causes: [workload-crash-loop, workload-unschedulable, node-down, workload-image-pull]}
  KubeQuotaExceeded: {causes: [workload-refused-by-rule]}

  # kubernetes-mixin: control plane
  KubeAPIDown: {causes: [etcd-quorum-lost, apiserver-cert-expired, control-plane-oom, static-pod-bad-flag]}
  KubeAPIInstanceUnreachable: {causes: [node-down, control-plane-oom, static-pod-bad-flag, apiserver-cert-expired]}
  KubeAPIErrorBudgetBurn: {causes: [etcd-slow-disk, cpu-starvation, webhook-backend-unreachable, aggregated-api-unavailable]}
  KubeAPITerminatedRequests: {causes: [apiserver-request-limit, etcd-slow-disk, cpu-starvation]}
  KubeAggregatedAPIDown: {causes: [aggregated-api-unavailable, overlay-port-blocked, apiserver-requestheader-ca-shared]}
  KubeAggregatedAPIErrors: {causes: [aggregated-api-unavailable, overlay-port-blocked]}
  KubeClientErrors: {causes: [etcd-slow-disk, aggregated-api-unavailable, webhook-backend-unreachable, etcd-quorum-lost]}
  KubeClientCertificateExpiration: {causes: [control-plane-not-restarted-after-renew, kubelet-client-cert-expired, k3s-certificates-due, stale-kubeconfig]}
  KubeSchedulerDown: {causes: [static-pod-bad-flag, static-pod-manifest-invalid, static-pod-manifest-missing, static-pod-image-missing]}
  KubeSchedulerInstanceUnreachable: {causes: [node-down, firewall-blocks-ports, static-pod-bad-flag, control-plane-oom]}
  KubeControllerManagerDown: {causes: [static-pod-bad-flag, static-pod-manifest-invalid, static-pod-manifest-missing, static-pod-image-missing]}
  KubeControllerManagerInstanceUnreachable: {causes: [node-down, firewall-blocks-ports, static-pod-bad-flag, control-plane-oom]}
  KubeProxyDown: {causes: [kube-proxy-pod-missing, kube-proxy-conntrack-sysctl-denied, kube-proxy-kubeconfig-wrong]}
  KubeVersionMismatch: {causes: [kubeadm-upgrade-unfinished, kubelet-newer-than-apiserver]}

  # kubernetes-mixin: nodes
  KubeNodeNotReady: {causes: [kubelet-stopped, runtime-stopped, node-down, cni-config-missing]}
  KubeNodeUnreachable: {causes: [node-down, machine-powered-off, kubelet-stopped, kubelet-client-cert-expired]}
  KubeNodeReadinessFlapping: {causes: [pleg-runtime-hang, cpu-starvation, etcd-slow-disk, hypervisor-overcommitted]}
  KubeNodePressure: {causes: [disk-full-eviction, inodes-exhausted, control-plane-oom]}
  KubeNodeEviction: {causes: [disk-full-eviction, inodes-exhausted, control-plane-oom]}
  KubeletDown: {causes: [firewall-blocks-kubelet-10250, kubelet-stopped]}
  KubeletInstanceUnreachable: {causes: [node-down, kubelet-stopped, firewall-blocks-kubelet-10250, kubelet-serving-csr-pending]}
  KubeletPlegDurationHigh: {causes: [pleg-runtime-hang, cpu-starvation]}
  KubeletPodStartUpLatencyHigh: {causes: [cpu-starvation, pleg-runtime-hang]}
  KubeletClientCertificateExpiration: {causes: [kubelet-client-cert-expired, core-controller-disabled]}
  KubeletClientCertificateRenewalErrors: {causes: [kubelet-client-cert-expired, core-controller-disabled, kubelet-stale-ca-after-rotation]}
  KubeletServerCertificateExpiration: {causes: [kubelet-serving-csr-pending]}
  KubeletServerCertificateRenewalErrors: {causes: [kubelet-serving-csr-pending]}

  # etcd mixin
  etcdMembersDown: {causes: [node-down, etcd-service-stopped, firewall-blocks-ports, etcd-stale-member]}
  etcdInsufficientMembers: {causes: [etcd-quorum-lost, node-down, firewall-blocks-ports, etcd-cert-expired]}
  etcdNoLeader: {causes: [etcd-quorum-lost, firewall-blocks-ports, etcd-slow-disk, etcd-cert-expired]}
  etcdHighNumberOfLeaderChanges: {causes: [etcd-slow-disk, cpu-starvation, hypervisor-overcommitted]}
  etcdHighNumberOfFailedGRPCRequests: {causes: [etcd-slow-disk, etcd-quorum-lost, etcd-nospace-alarm]}
  etcdGRPCRequestsSlow: {causes: [etcd-slow-disk, cpu-starvation, hypervisor-overcommitted]}
  etcdMemberCommunicationSlow: {causes: [cpu-starvation, hypervisor-overcommitted]}
  etcdHighNumberOfFailedProposals: {causes: [etcd-slow-disk, etcd-quorum-lost]}
  etcdHighFsyncDurations: {causes: [etcd-slow-disk, disk-hardware-failure, storage-medium-faulty]}
  etcdHighCommitDurations: {causes: [etcd-slow-disk, disk-hardware-failure, storage-medium-faulty]}
  etcdDatabaseQuotaLowSpace: {causes: [etcd-nospace-alarm]}
  etcdExcessiveDatabaseGrowth: {causes: [etcd-nospace-alarm]}

  # node-exporter mixin
  NodeFilesystemSpaceFillingUp: {causes: [disk-full-eviction, etcd-disk-full, run-directory-full]}
  NodeFilesystemAlmostOutOfSpace: {causes: [disk-full-eviction, etcd-disk-full, run-directory-full]}
  NodeFilesystemFilesFillingUp: {causes: [inodes-exhausted]}
  NodeFilesystemAlmostOutOfFiles: {causes: [inodes-exhausted]}
  NodeClockSkewDetected: {causes: [clock-skew]}
  NodeClockNotSynchronising: {causes: [clock-skew]}
  NodeRAIDDegraded: {causes: [disk-hardware-failure]}
  NodeRAIDDiskFailure: {causes: [disk-hardware-failure]}
  NodeCPUHighUsage: {causes: [cpu-starvation, hypervisor-overcommitted]}
  NodeSystemSaturation: {causes: [cpu-starvation, hypervisor-overcommitted]}
  NodeMemoryHighUtilization: {causes: [control-plane-oom, machine-too-small]}
  NodeMemoryMajorPagesFaults: {causes: [control-plane-oom, machine-too-small]}
  NodeDiskIOSaturation: {causes: [etcd-slow-disk, disk-hardware-failure]}

  # CoreDNS mixin
  CoreDNSDown: {causes: [coredns-loop-systemd-resolved, cni-config-missing, corefile-plugin-unknown, network-policy-blocks-system-pods]}
  CoreDNSErrorsHigh: {causes: [corefile-upstream-unreachable, node-resolver-unusable, coredns-resolver-outdated, corefile-without-forward]}
  CoreDNSLatencyHigh: {causes: [corefile-upstream-unreachable, node-resolver-unusable, firewall-drops-pod-dns, cpu-starvation]}
  CoreDNSForwardErrorsHigh: {causes: [corefile-upstream-unreachable, node-resolver-unusable]}
  CoreDNSForwardLatencyHigh: {causes: [corefile-upstream-unreachable, node-resolver-unusable]}
  CoreDNSForwardHealthcheckFailureCount: {causes: [corefile-upstream-unreachable, node-resolver-unusable, coredns-resolver-outdated, firewall-drops-pod-dns]}
  CoreDNSForwardHealthcheckBrokenCount: {causes: [corefile-upstream-unreachable, node-resolver-unusable, firewall-drops-pod-dns, pod-egress-not-masqueraded]}
