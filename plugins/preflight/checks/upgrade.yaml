checks:
  upgrade.version:
    component: kubelet
    before: [upgrade]
    title: 'Upgrade path'
    outcomes:
      - if: 'preflight.target newer than apiserver.image-version of any node by 2 minors'
        failed: 'The API server runs {other.apiserver.image-version}, and minor versions cannot be skipped'
      - if: 'preflight.target older than apiserver.image-version of any node'
        failed: 'This is a downgrade from {other.apiserver.image-version}'
      - if: 'kubelet.version older than preflight.target by 4 minors'
        failed: 'kubelet {kubelet.version} would be more than three minor versions behind'
      - if: 'preflight.target newer than 1.37'
        unknown: 'Gordian does not know Kubernetes {preflight.target}: its tables end at 1.37'
      - if: 'preflight.distribution is not kubeadm'
        unknown: 'Only kubeadm upgrades are covered, not those of {preflight.distribution}'
      - if: 'kubelet.version exists and apiserver.image-version exists on any node'
        healthy: 'The version skew is supported'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Upgrade all nodes one minor version at a time, and read the release notes of each.'
    sources: ['https://kubernetes.io/releases/version-skew-policy/']

  upgrade.nodes:
    component: apiserver
    before: [upgrade]
    title: 'All nodes'
    outcomes:
      - if: 'check workloads.nodes-ready is failed'
        failed: 'A node is NotReady'
      - if: 'preflight.node exists and every preflight.node same as preflight.node-name[*] of any node'
        healthy: 'Every node of the cluster was checked'
      - if: 'preflight.node exists'
        unknown: 'Some nodes of the cluster were not checked'
      - if: 'preflight.node exists on any node'
        healthy: 'No node is NotReady'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Make sure that all nodes are Ready, and run the check on all of them.'
        command: 'kubectl get nodes -o wide'

  upgrade.health-job:
    component: apiserver
    before: [upgrade]
    title: 'kubeadm health check Job'
    outcomes:
      - if: 'preflight.job-denied exists'
        failed: 'Admission rejects the Job that kubeadm creates first: {preflight.job-denied}'
      - if: 'preflight.job-admitted exists'
        healthy: 'A dry run of the Job is admitted'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Exempt kube-system from the policy or quota during the upgrade.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/']

  upgrade.apiserver-edits:
    component: apiserver
    before: [upgrade]
    title: 'Manual edits to kube-apiserver.yaml'
    outcomes:
      - if: 'preflight.manifests-edit[kube-apiserver.yaml] exists'
        failed: 'kubeadm will overwrite {preflight.manifests-edit}'
      - if: 'preflight.manifests-read exists and preflight.manifests-edit[kube-apiserver.yaml] does not exist'
        healthy: 'The manifest matches kubeadm-config'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Review all differences.'
        command: 'kubeadm upgrade diff'
      - text: 'To keep these settings, add them to the kubeadm-config ConfigMap (extraArgs, extraVolumes, extraEnvs) or upgrade with --patches.'
        command: 'kubectl -n kube-system edit configmap kubeadm-config'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/']

  upgrade.controller-manager-edits:
    component: controller-manager
    before: [upgrade]
    title: 'Manual edits to kube-controller-manager.yaml'
    outcomes:
      - if: 'preflight.manifests-edit[kube-controller-manager.yaml] exists'
        failed: 'kubeadm will overwrite {preflight.manifests-edit}'
      - if: 'preflight.manifests-read exists and preflight.manifests-edit[kube-controller-manager.yaml] does not exist'
        healthy: 'The manifest matches kubeadm-config'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Review all differences.'
        command: 'kubeadm upgrade diff'
      - text: 'To keep these settings, add them to the kubeadm-config ConfigMap (extraArgs, extraVolumes, extraEnvs) or upgrade with --patches.'
        command: 'kubectl -n kube-system edit configmap kubeadm-config'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/']

  upgrade.scheduler-edits:
    component: scheduler
    before: [upgrade]
    title: 'Manual edits to kube-scheduler.yaml'
    outcomes:
      - if: 'preflight.manifests-edit[kube-scheduler.yaml] exists'
        failed: 'kubeadm will overwrite {preflight.manifests-edit}'
      - if: 'preflight.manifests-read exists and preflight.manifests-edit[kube-scheduler.yaml] does not exist'
        healthy: 'The manifest matches kubeadm-config'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Review all differences.'
        command: 'kubeadm upgrade diff'
      - text: 'To keep these settings, add them to the kubeadm-config ConfigMap (extraArgs, extraVolumes, extraEnvs) or upgrade with --patches.'
        command: 'kubectl -n kube-system edit configmap kubeadm-config'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/']

  upgrade.etcd-edits:
    component: etcd
    before: [upgrade]
    title: 'Manual edits to etcd.yaml'
    outcomes:
      - if: 'preflight.etcd-edit exists'
        failed: 'kubeadm will overwrite {preflight.etcd-edit}'
      - if: 'preflight.control-plane-read exists'
        healthy: 'The etcd flags and volumes match kubeadm-config'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'To keep these settings, add them to the kubeadm-config ConfigMap (extraArgs, extraVolumes, extraEnvs) or upgrade with --patches.'
        command: 'kubectl -n kube-system edit configmap kubeadm-config'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/']

  upgrade.kubelet-edits:
    component: kubelet
    before: [upgrade]
    title: 'Manual edits to the kubelet configuration'
    outcomes:
      - if: 'preflight.kubelet-edit exists'
        failed: 'kubeadm will overwrite {preflight.kubelet-edit}'
      - if: 'preflight.kubelet-read exists and preflight.kubelet-edit does not exist'
        healthy: 'The file matches the kubelet-config ConfigMap'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Put the settings in the kubelet-config ConfigMap. For one node only, pass them to the upgrade with --patches.'
        command: 'kubectl -n kube-system edit configmap kubelet-config'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/']

  upgrade.addon-edits:
    component: apiserver
    before: [upgrade]
    title: 'Manual edits to CoreDNS and kube-proxy'
    outcomes:
      - if: 'preflight.addon-edit exists'
        failed: 'kubeadm will overwrite {preflight.addon-edit}'
      - if: 'preflight.control-plane-read exists'
        healthy: 'They match what kubeadm installs'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Save the changes, and apply them again after the upgrade.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/']

  upgrade.addon-settings:
    component: apiserver
    before: [upgrade]
    title: 'Configuration of CoreDNS and kube-proxy'
    outcomes:
      - if: 'kube-proxy.gate-until older than preflight.target'
        failed: 'Removed or locked in Kubernetes {preflight.target}: {subject}'
      - if: 'preflight.addon-removed exists'
        failed: 'kubeadm will install {preflight.addon-removed} again, because its ConfigMap still exists. Skip that add-on phase, or disable the add-on in kubeadm-config'
      - if: 'preflight.dns-plugin exists'
        degraded: 'kubeadm may be unable to migrate these Corefile plugins: {preflight.dns-plugin}'
      - if: 'preflight.control-plane-read exists'
        healthy: 'No known incompatibility'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Review the setting in the kube-proxy or coredns ConfigMap.'

  upgrade.kubeadm:
    component: apiserver
    before: [upgrade]
    title: 'kubeadm configuration'
    outcomes:
      - if: 'preflight.rejected exists'
        failed: 'kubeadm cannot plan the upgrade: {preflight.rejected}'
      - if: 'preflight.kubeadm-until[v1*] older than preflight.target'
        failed: 'Not supported in Kubernetes {preflight.target}: {subject}'
      # kubeadm rejects a removed feature gate in a file, but upgrades with one in kubeadm-config.
      - if: 'preflight.kubeadm-until older than preflight.target'
        degraded: 'Not supported in Kubernetes {preflight.target}: {subject}'
      - if: 'preflight.control-plane-read exists'
        healthy: 'kubeadm-config has no removed settings'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Correct or restore the ConfigMap.'
        command: 'kubectl -n kube-system edit configmap kubeadm-config'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-reconfigure/']

  upgrade.kubelet-removals:
    component: kubelet
    before: [upgrade]
    stops: true
    title: 'Flags and feature gates of kubelet'
    outcomes:
      - if: 'kubelet.flag-until older than preflight.target'
        failed: 'Not supported in Kubernetes {preflight.target}: {subject}'
      - if: 'kubelet.gate-until older than preflight.target'
        failed: 'Removed or locked in Kubernetes {preflight.target}: {subject}'
      - if: '(kubelet.pause-flag[/etc/*] exists and preflight.target newer than 1.34) or (kubelet.pause-flag exists and preflight.target newer than 1.35)'
        failed: '--pod-infra-container-image is not supported after Kubernetes 1.34'
      - if: 'check kubelet.feature-gates is healthy'
        healthy: 'None is known to be removed or locked in {preflight.target}'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Remove the setting on the node and from the kubeadm-config or kubelet-config ConfigMap.'
    sources: ['https://github.com/kubernetes/kubernetes/tree/master/CHANGELOG']

  upgrade.apiserver-removals:
    component: apiserver
    before: [upgrade]
    stops: true
    title: 'Flags and feature gates of kube-apiserver'
    outcomes:
      - if: 'apiserver.flag-until older than preflight.target'
        failed: 'Not supported in Kubernetes {preflight.target}: {subject}'
      - if: 'apiserver.gate-until older than preflight.target'
        failed: 'Removed or locked in Kubernetes {preflight.target}: {subject}'
      - if: 'check apiserver.feature-gates is healthy'
        healthy: 'None is known to be removed or locked in {preflight.target}'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Remove the setting on the node and from the kubeadm-config or kubelet-config ConfigMap.'
    sources: ['https://github.com/kubernetes/kubernetes/tree/master/CHANGELOG']

  upgrade.controller-manager-removals:
    component: controller-manager
    before: [upgrade]
    stops: true
    title: 'Flags and feature gates of kube-controller-manager'
    outcomes:
      - if: 'controller-manager.flag-until older than preflight.target'
        failed: 'Not supported in Kubernetes {preflight.target}: {subject}'
      - if: 'controller-manager.gate-until older than preflight.target'
        failed: 'Removed or locked in Kubernetes {preflight.target}: {subject}'
      - if: 'check controller-manager.feature-gates is healthy'
        healthy: 'None is known to be removed or locked in {preflight.target}'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Remove the setting on the node and from the kubeadm-config or kubelet-config ConfigMap.'
    sources: ['https://github.com/kubernetes/kubernetes/tree/master/CHANGELOG']

  upgrade.scheduler-removals:
    component: scheduler
    before: [upgrade]
    stops: true
    title: 'Flags and feature gates of kube-scheduler'
    outcomes:
      - if: 'scheduler.flag-until older than preflight.target'
        failed: 'Not supported in Kubernetes {preflight.target}: {subject}'
      - if: 'scheduler.gate-until older than preflight.target'
        failed: 'Removed or locked in Kubernetes {preflight.target}: {subject}'
      - if: 'check scheduler.feature-gates is healthy'
        healthy: 'None is known to be removed or locked in {preflight.target}'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Remove the setting on the node and from the kubeadm-config or kubelet-config ConfigMap.'
    sources: ['https://github.com/kubernetes/kubernetes/tree/master/CHANGELOG']

  upgrade.apis:
    component: apiserver
    before: [upgrade]
    title: 'Removed APIs in use'
    outcomes:
      - if: 'preflight.api older than preflight.target'
        failed: 'Not supported in Kubernetes {preflight.target}: {subject}'
      - if: 'preflight.metrics-read exists'
        healthy: 'No client has requested one since the API server started'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Find the client by the audit annotation k8s.io/removed-release, and update it.'
    sources: ['https://kubernetes.io/docs/reference/using-api/deprecation-guide/']

  upgrade.static-pods:
    component: kubelet
    before: [upgrade]
    title: 'Static pod manifests'
    outcomes:
      - if: 'static-pods.duplicate exists'
        failed: 'Duplicate manifests define the same pod, so the old version can keep running: {static-pods.duplicate}'
      - if: 'preflight.api-reference exists and preflight.target newer than 1.33'
        failed: 'From 1.34, the kubelet rejects static pods that refer to API objects: {preflight.api-reference}'
      - if: 'preflight.prerequisites-read exists'
        healthy: 'No static pod is affected'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Move backup copies out of {path.manifests}.'
      - text: 'Remove any reference to a ServiceAccount, Secret, ConfigMap or volume claim, or run the pod as a DaemonSet.'

  upgrade.cgroup:
    component: kubelet
    before: [upgrade]
    stops: true
    title: 'cgroup version'
    outcomes:
      - if: 'host.cgroup is cgroup and preflight.target newer than 1.34 and preflight.ignores-cgroup-v1 does not exist'
        failed: 'From 1.35, the kubelet does not start on cgroup v1'
      - if: 'host.cgroup is cgroup2 or preflight.target older than 1.35 or preflight.ignores-cgroup-v1 exists'
        healthy: 'The new kubelet accepts the cgroup version'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Boot the node with cgroup v2, or set failCgroupV1: false in the kubelet-config ConfigMap first.'
    sources: ['https://kubernetes.io/docs/concepts/architecture/cgroups/']

  upgrade.runtime:
    component: runtime
    before: [upgrade]
    title: 'containerd version'
    outcomes:
      - if: '(runtime.version older than 1.8 or runtime.version matches "^2[.][01][.]") and preflight.target newer than 1.35'
        degraded: 'containerd {runtime.version} is not tested with Kubernetes {preflight.target}'
      - if: 'runtime.version exists'
        healthy: 'No known incompatibility'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Resolve its deprecation warnings, then upgrade containerd to 2.2 or later.'
        command: 'ctr deprecations list'
    sources: ['https://containerd.io/releases/']

  upgrade.etcd:
    component: etcd
    before: [upgrade]
    stops: true
    title: 'etcd upgrade'
    outcomes:
      - if: 'preflight.target newer than 1.33 and etcd.flag-gone matches "^--(?:enable-v2|proxy)"'
        failed: '{etcd.flag-gone} was removed in etcd 3.6'
      - if: 'preflight.target newer than 1.36 and etcd.flag-gone matches ^--experimental-'
        failed: '{etcd.flag-gone} was removed in etcd 3.7'
      - if: 'preflight.target newer than 1.33 and etcd.version older than 3.5.20 and etcd.members above 1'
        failed: 'An upgrade from etcd {etcd.version} to 3.6 can turn voting members into learners'
      - if: '(preflight.target newer than 1.33 and etcd.version older than 3.5.32) or (preflight.target newer than 1.36 and etcd.version older than 3.6.11)'
        degraded: 'etcd {etcd.version} is older than etcd recommends before its next minor version'
      - if: 'etcd.version exists'
        healthy: 'No known incompatibility'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'First remove obsolete flags, and update every member to the latest patch release: at least 3.5.32 before 3.6, and 3.6.11 before 3.7.'
    sources: ['https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/']

  upgrade.packages:
    component: kubelet
    before: [upgrade]
    title: 'Package repository and holds'
    outcomes:
      - if: 'preflight.other-binary exists'
        failed: 'The running kubelet binary is not the one that the package replaces: {preflight.other-binary}'
      - if: 'every preflight.repository older than preflight.target'
        degraded: 'The package repository only has Kubernetes {preflight.repository}'
      - if: 'host.package-wanted[kube*] is hold'
        degraded: 'Held packages are not upgraded: {subject}'
      - if: 'preflight.prerequisites-read exists'
        healthy: 'No outdated repository or held package was found'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Switch the repository to the new minor version, and release the holds during the upgrade.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/']

  upgrade.images:
    component: apiserver
    before: [upgrade]
    title: 'Control plane images'
    outcomes:
      - if: '(preflight.image[kube-apiserver] does not exist or every preflight.image[kube-apiserver] older than preflight.target) or (preflight.image[kube-controller-manager] does not exist or every preflight.image[kube-controller-manager] older than preflight.target) or (preflight.image[kube-scheduler] does not exist or every preflight.image[kube-scheduler] older than preflight.target)'
        degraded: 'The images for {preflight.target} are not on the node, and registry access was not tested'
      - if: 'preflight.prerequisites-read exists'
        healthy: 'The new control plane images are on the node'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Pull them with the new kubeadm.'
        command: 'kubeadm config images pull'

  upgrade.disk:
    component: host
    before: [upgrade]
    title: 'Disk space and writable files'
    outcomes:
      - if: 'preflight.no-space exists'
        failed: 'Not enough space for the etcd backup or the new images: {preflight.no-space}'
      - if: 'preflight.immutable exists'
        failed: 'kubeadm cannot replace an immutable file: {preflight.immutable}'
      - if: 'preflight.prerequisites-read exists'
        healthy: 'There is enough space, and no file is immutable'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Free up space, such as old backups in {path.kubernetes}/tmp. Clear the immutable attribute with chattr -i.'

  upgrade.backup:
    component: etcd
    before: [upgrade]
    title: 'etcd snapshot'
    outcomes:
      - if: 'preflight.snapshot exists on any node'
        healthy: 'Less than a day old, with a valid checksum: {preflight.snapshot}'
      - if: 'not preflight.snapshot exists on any node'
        degraded: 'No valid snapshot from the last 24 hours was found in the usual directories'
    otherwise: {unknown: 'The data for this check could not be read'}
    steps:
      - text: 'Take and download a snapshot with the guided recovery etcd-snapshot, or run this on the node.'
        command: 'etcdctl --cacert {path.etcd-ca-cert} --cert {path.etcd-server-cert} --key {path.etcd-server-key} snapshot save /var/backups/etcd.db'
    recovery: etcd-snapshot
    sources: ['https://etcd.io/docs/v3.6/op-guide/recovery/']
