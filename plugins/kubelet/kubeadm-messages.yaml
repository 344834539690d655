# Errors and harmless warnings of kubeadm init, join, upgrade and reset.
signatures:
  upgrade-health-job-late:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: '\[ERROR CreateJob\]: Job "upgrade-health-check\S*" in the namespace "kube-system" did not complete in'
    title: 'kubeadm refuses to upgrade: its health check Job did not complete in time'
    object: {apiObject: Job kube-system/upgrade-health-check}
    why: Before it changes anything, kubeadm runs a pod with the pause image. The pod needs a schedulable node, the image and a working pod network, and a slow cluster can miss the deadline.
    steps:
      - text: See whether the pod was scheduled, got its image and started.
        command: kubectl get nodes; kubectl -n kube-system get events | grep upgrade-health-check
      - text: Fix what the events report and run kubeadm again. If the pod was only slow, add --ignore-preflight-errors=CreateJob.
        risk: The upgrade then proceeds without proof that the cluster can start pods.
    sources: [https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/upgrade/health.go]

  upgrade-control-plane-not-ready:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'there are NotReady control-planes in the cluster: \[(?P<object>[^\]]+)\]'
    title: 'kubeadm refuses to upgrade while control plane nodes are NotReady: {object}'
    object: {apiObject: 'Node {object}'}
    why: Every Node with the control plane label must be Ready, including a leftover Node of a machine that was removed or renamed.
    steps:
      - text: See why the nodes are NotReady.
        command: kubectl describe node {object}
      - text: Fix the nodes. If a machine is gone for good, take an etcd snapshot, then remove its etcd member and its Node.
        risk: Removing the wrong etcd member can cause loss of quorum and data.
    sources: [https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/upgrade/health.go]

  upgrade-coredns-version-unknown:
    order: 1
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: "\\[ERROR CoreDNS(?:UnsupportedPlugins|Migration)\\]: .*start version '(?P<object>[^']+)' not supported"
    title: This kubeadm cannot migrate the Corefile from CoreDNS {object}
    object: {image: coredns, actual: '{object}'}
    why: kubeadm knows only the CoreDNS versions that were listed when it was built. The cluster runs a newer or custom version.
    steps:
      - text: Compare the running CoreDNS image with the one that kubeadm installs.
        command: kubectl -n kube-system get deployment coredns -o wide; kubeadm config images list
      - text: Back up the CoreDNS Deployment and ConfigMap.
        command: kubectl -n kube-system get deployment/coredns configmap/coredns -o yaml > coredns-backup.yaml
      - text: Run kubeadm again with --ignore-preflight-errors=CoreDNSUnsupportedPlugins,CoreDNSMigration.
        risk: kubeadm can replace the CoreDNS image and Corefile, which loses custom settings. Test DNS afterward.
    sources: [https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/upgrade/preflight.go]

  upgrade-corefile-unsupported:
    order: 1
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: '\[ERROR CoreDNSUnsupportedPlugins\]: (?:there are unsupported plugins in the CoreDNS Corefile|CoreDNS cannot migrate the following plugins)'
    title: The Corefile has plugins or options that kubeadm cannot migrate
    object: {apiObject: ConfigMap kube-system/coredns}
    why: kubeadm rewrites the Corefile for the new CoreDNS version and stops at directives that it does not know. They can still be valid for CoreDNS.
    steps:
      - text: Save the Corefile, and check that the new CoreDNS version supports its plugins.
        command: kubectl -n kube-system get configmap coredns -o yaml | tee corefile-backup.yaml
      - text: If it does, run kubeadm again with --ignore-preflight-errors=CoreDNSUnsupportedPlugins.
        risk: CoreDNS does not start with a directive that it no longer supports.
    sources: [https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/upgrade/preflight.go]

  upgrade-kubelets-too-old:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: There are kubelets in this cluster that are too old that have these versions \[(?P<object>[^\]]+)\]
    title: 'Some kubelets are too old for the target control plane version: {object}'
    object: {program: kubelet, actual: '{object}'}
    why: After the upgrade, these kubelets would be further behind the API server than kubeadm allows. Usually, they were skipped in earlier upgrades.
    steps:
      - text: Find the nodes with these versions.
        command: kubectl get nodes
      - text: Drain those nodes and upgrade them to the current control plane version first.
        risk: Draining evicts the pods on the node. Do one node at a time.
    sources: [https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/upgrade/policy.go, https://kubernetes.io/releases/version-skew-policy/]

  kubeadm-apiserver-pod-not-found:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: could not retrieve API endpoints for node "(?P<object>[^"]+)" using pod annotations
    title: kubeadm cannot get the API endpoint from a kube-apiserver pod for node {object}
    object: {apiObject: 'Pod kube-system/kube-apiserver-{object}'}
    why: kubeadm reads the address from an annotation on the mirror pod. The pod is absent on a worker, after a change of the node name, or when the kubelet cannot create mirror pods.
    steps:
      - text: Check which nodes have a kube-apiserver pod.
        command: kubectl -n kube-system get pods -l component=kube-apiserver -o wide
      - text: On a worker, use kubeadm upgrade node instead of plan or apply. On a control plane node, check the annotation and the kubelet log.
        command: grep advertise-address.endpoint {path.manifests}/kube-apiserver.yaml; journalctl -u {unit.kubelet} -n 200 --no-pager | grep -i 'mirror pod'
    sources: [https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/util/config/cluster.go]

  kubeadm-config-map-missing:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'unable to fetch the kubeadm-config ConfigMap: failed to get config map: configmaps "kubeadm-config" not found'
    title: The cluster has no kubeadm-config ConfigMap
    object: {apiObject: ConfigMap kube-system/kubeadm-config, actual: missing}
    why: kubeadm join and kubeadm upgrade read the cluster configuration from it. kubeadm init stopped before it uploaded the ConfigMap, it was deleted, or kubeadm did not create this cluster.
    steps:
      - text: Check which ConfigMaps exist. If kube-proxy and coredns are missing too, kubeadm init did not finish.
        command: kubectl -n kube-system get configmaps
      - text: On a control plane node, upload the configuration that the cluster was created with.
        command: kubeadm init phase upload-config kubeadm --config FILE
        risk: Later joins and upgrades apply this file. Values that differ from the running cluster can break it.
    sources: [https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-init-phase/, https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/util/config/cluster.go]

  kubeadm-config-map-forbidden:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'configmaps "kubeadm-config" is forbidden: User "system:bootstrap:\w+" cannot get'
    title: The join token is valid but is not allowed to read the kubeadm-config ConfigMap
    object: {apiObject: RoleBinding kube-system/kubeadm:nodes-kubeadm-config}
    why: kubeadm init grants access to the group system:bootstrappers:kubeadm:default-node-token. The token is not in that group, or the Role or its binding is missing.
    steps:
      - text: Check the groups of the token, the Role and its binding.
        command: kubeadm token list; kubectl -n kube-system get role,rolebinding kubeadm:nodes-kubeadm-config
      - text: If the group is missing, create a token with the default groups.
        command: kubeadm token create --print-join-command
        risk: Until the token expires, anyone who has it can join a node.
      - text: If the Role or binding is missing, upload the original configuration again; this recreates both.
        command: kubeadm init phase upload-config kubeadm --config FILE
        risk: Later joins and upgrades apply this file. Values that differ from the running cluster can break it.
    sources: [https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/, https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/phases/uploadconfig/uploadconfig.go]

  kubeadm-document-without-kind:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'invalid configuration for GroupVersionKind .*: kind and apiVersion is mandatory information'
    title: A YAML document in the kubeadm configuration has no kind or apiVersion
    object: {setting: 'apiVersion, kind', in: kubeadm --config, actual: missing}
    why: kubeadm splits the file at each --- line and needs both fields in every part. A part with only comments, such as a header before the first separator, also fails.
    steps:
      - text: Check that each part has both fields.
        command: grep -nE '^(---|apiVersion:|kind:)' FILE
      - text: Add the fields or remove the extra separator, then validate the file.
        command: kubeadm config validate --config FILE
    sources: [https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/util/marshal.go]

  kubeadm-not-root:
    order: 1
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: '\[ERROR IsPrivilegedUser\]: user is not running as root'
    title: kubeadm was started without root privileges
    object: {program: kubeadm}
    why: kubeadm writes system files and controls the kubelet service. Skipping this check only moves the failure to a later step.
    steps:
      - text: Run the same command with sudo.
    sources: [https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/preflight/checks.go]

  kubeadm-kernel-config-missing:
    order: 1
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: '\[ERROR SystemVerification\]: failed to parse kernel config: unable to load kernel module: "configs"'
    title: kubeadm cannot find the build configuration of the running kernel
    object: {file: /boot/config-KERNEL, actual: missing}
    why: kubeadm reads the file only to verify kernel options. It is often absent in LXC containers and with custom kernels, which does not mean that the kernel is unsuitable.
    steps:
      - text: Look for the file.
        command: ls -l /proc/config.gz /boot/config-$(uname -r)
      - text: Copy it to /boot from the host or the kernel package, or run kubeadm with --ignore-preflight-errors=SystemVerification.
        risk: The flag also skips the checks of the kernel version and cgroups.
    sources: [https://github.com/kubernetes/system-validators/blob/main/validators/kernel_validator.go]

  kubeadm-external-etcd-too-old:
    order: 1
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'this version of kubeadm only supports external etcd version >= \S+ Current version: (?P<object>[\d.]*\d)'
    title: The external etcd {object} is older than this kubeadm supports
    object: {program: etcd, actual: '{object}'}
    why: kubeadm checks the version of an external etcd but does not upgrade it.
    steps:
      - text: Check the version of each member.
        command: etcdctl endpoint status --cluster -w table
      - text: Take an etcd snapshot.
        command: etcdctl snapshot save FILE
      - text: Upgrade etcd to the version in the error, one minor version and one member at a time.
        risk: Each member restarts. A rollback can require the snapshot, which loses later changes.
    sources: [https://github.com/kubernetes/kubernetes/blob/master/cmd/kubeadm/app/preflight/checks.go]

  kubeadm-certificate-of-other-node:
    order: 10
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'phase control-plane-prepare/certs: .*certificate (?P<object>[\w/-]+) is invalid: x509: certificate is valid for .*, not \S'
    title: The joining node already has a certificate {object} that was issued for other names
    object: {certificate: '{object}', actual: invalid}
    why: kubeadm reuses the certificates that it finds. Usually, the whole pki directory was copied from another node, although only the CAs and the service account keys are shared.
    steps:
      - text: List the certificates on the joining node.
        command: ls -lR {path.pki}
      - text: Back up the directory. Keep ca.*, sa.*, front-proxy-ca.* and etcd/ca.*, move the other files away, and join again. With external etcd, also keep apiserver-etcd-client.*.
        risk: Do this only on the joining node. A running control plane needs these files.
    sources: [https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/high-availability/#manual-certs]

  kubeadm-ca-hash-not-given:
    order: 10
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'using token-based discovery without \w*[cC][aA]CertHashes can be unsafe\. [Ss]et '
    title: kubeadm join has a token but no --discovery-token-ca-cert-hash
    object: {flag: --discovery-token-ca-cert-hash, in: kubeadm, actual: missing}
    why: The node needs the hash to verify the cluster CA. The flag is on the second line of the printed join command and is easily lost when copying.
    steps:
      - text: On a control plane node, print a complete join command, and run it on the new node.
        command: kubeadm token create --print-join-command
        risk: Until the token expires, anyone who has it can join a node.
    sources: [https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/]

  flexvolume-directory-read-only:
    order: 10
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: 'creating driver directory: mkdir /usr/libexec/kubernetes\S*: read-only file system'
    title: The FlexVolume directory cannot be created because /usr is read-only
    object: {setting: volumePluginDir, in: KubeletConfiguration}
    why: The default directory is under /usr, which Flatcar and Fedora CoreOS mount read-only by design. On such systems, this is not a disk failure.
    steps:
      - text: Check whether only /usr is read-only.
        command: findmnt -T /usr/libexec; findmnt -T {path.kubelet}
      - text: Set volumePluginDir for the kubelet and --flex-volume-plugin-dir for kube-controller-manager to a writable directory.
        risk: Both components restart. Existing FlexVolume drivers must move to the new directory.
    sources: [https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/#usr-mounted-read-only]

  proxy-node-without-address:
    order: 20
    kind: failure
    in: ['*']
    component: kube-proxy
    quotes: false
    pattern: 'Failed to retrieve node IP.*host IP unknown; known addresses: \[\]'
    title: kube-proxy started before its Node had an IP address
    object: {apiField: status.addresses, in: Node, actual: missing}
    why: With an external cloud provider, the cloud controller manager sets the node addresses. Until then, kube-proxy cannot learn its own address and can fall back to 127.0.0.1.
    steps:
      - text: Check the node addresses and the cloud controller manager.
        command: kubectl get nodes -o wide; kubectl get pods -A | grep cloud-controller
      - text: When the node has an address, restart its kube-proxy pod.
        command: kubectl -n kube-system delete pod NAME
        risk: Service rules on the node are not updated until the pod is back.
    sources: [https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/troubleshooting-kubeadm/]

  runtime.log.no-runtime-config-call:
    component: runtime
    noise: true
    in: ['*']
    title: The runtime works with this Kubernetes version; upgrade it before the release in the warning
    pattern: '\[WARNING ContainerRuntimeVersion\]: You must update your container runtime to a version that supports the CRI method RuntimeConfig'

  kubeadm-flags-file-damaged:
    order: 20
    kind: failure
    in: ['*']
    component: static-pods
    quotes: false
    pattern: 'error reading kubelet env file: .*does not contain the expected prefix'
    title: 'kubeadm-flags.env is empty or lacks the variable KUBELET_KUBEADM_ARGS'
    object: {file: '{path.kubelet-flags}', actual: invalid}
    why: 'kubeadm rewrites the kubelet flags in this file during an upgrade, and expects the one line that it wrote there.'
    steps:
      - text: 'Compare the file with that of another node.'
        command: 'cat {path.kubelet-flags}'
      - text: 'Back up the file, restore its line KUBELET_KUBEADM_ARGS="...", and run kubeadm again.'
        risk: 'Do not copy flags that belong to one node, such as --node-ip.'
    sources: ['https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/']
