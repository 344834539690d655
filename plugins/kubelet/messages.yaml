# Errors in pasted text that state their own cause, whichever log, event or command output carries them.
signatures:
  serving-certificate-missing:
    order: 20
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: ':10250/\S* remote error: tls: internal error'
    title: 'The kubelet has no serving certificate: its CSR is not approved'
    object: {apiObject: CertificateSigningRequest}
    steps:
      - text: 'With serverTLSBootstrap, approval is not automatic. Review the Pending kubelet-serving CSR and approve it.'
        command: 'kubectl get csr'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/#kubelet-serving-certs']

  systemd-too-old:
    order: 20
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: 'Cannot set property (?P<object>\w+), or unknown property'
    title: 'systemd is too old to support the property {object}'
    object: {program: systemd}
    steps:
      - text: 'Update the systemd package.'
        command: 'systemctl --version'
    sources: ['https://kubernetes.io/docs/concepts/architecture/cgroups/']

  mount-table-unreadable:
    order: 20
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: 'wrong number of fields \(expected (?:at least )?6, got (?:[7-9]|\d\d)'
    title: 'An entry in /proc/mounts has an unescaped space'
    object: {file: /proc/mounts}
    steps:
      - text: 'Unmount that entry. On WSL, it usually belongs to Docker Desktop.'
        command: 'awk "NF != 6" /proc/mounts'
    sources: ['https://man7.org/linux/man-pages/man5/fstab.5.html']

  root-device-unknown:
    order: 20
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: 'failed to get rootfs info: .*(?:in cached partitions map|no partition info for device|cannot find filesystem info for device)'
    title: 'cAdvisor does not recognize the filesystem of the kubelet directory (such as Btrfs, ZFS, NFS or a RAM disk)'
    object: {file: '{path.kubelet}'}
    steps:
      - text: 'Move the directory to ext4 or XFS. If the node is a container, expose the backing device to it.'
        command: 'findmnt'
    sources: ['https://github.com/kubernetes/kubernetes/issues/98009']

  reserved-cgroup-missing:
    order: 20
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: 'Failed to enforce \w+ Reserved Cgroup Limits.*(?:does not exist|missing)|invalid configuration: cgroup-root .*doesn.t exist'
    title: 'The configured reserved or root cgroup does not exist or lacks a controller'
    object: {resource: cgroup}
    steps:
      - text: 'Create the cgroup before the kubelet starts, or correct kubeReservedCgroup, systemReservedCgroup or cgroupRoot.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/reserve-compute-resources/']

  manager-state-stale:
    order: 20
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: 'differs from state checkpoint policy|doesn.t match with CPUs in state|not all reserved cpus: .* are present in defaultCpuSet|expected machine state is different from the real one'
    title: 'The CPU or memory manager state file is stale: the policy, reservation or hardware changed'
    object: {file: '{path.kubelet}/*_manager_state'}
    steps:
      - text: 'Drain the node, move cpu_manager_state or memory_manager_state aside, and restart the kubelet.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/cpu-management-policies/']

  cpu-reservation-missing:
    order: 20
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: 'the static policy requires systemreserved|unable to determine reserved CPU resources for static policy'
    title: 'The static CPU manager policy is set without reserved CPUs'
    object: {setting: reservedSystemCPUs, in: '{path.kubelet-config}'}
    steps:
      - text: 'Set reservedSystemCPUs, or reserve CPU in kubeReserved.'
    sources: ['https://kubernetes.io/docs/tasks/administer-cluster/cpu-management-policies/']

  systemd-absent:
    order: 20
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: 'systemd not running on this host, can(?:no|.)t use systemd|systemd cgroup (?:flag passed, but systemd support|manager not available)'
    title: 'The systemd cgroup driver is selected, but the host does not run systemd'
    object: {setting: cgroupDriver, in: '{path.kubelet-config}', actual: systemd}
    steps:
      - text: 'Use the cgroupfs driver in both the kubelet and the runtime.'
        command: 'ps -p 1'
    sources: ['https://kubernetes.io/docs/concepts/architecture/cgroups/']

  cpu-controller-missing:
    order: 20
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: '(?:fatal|FATA|Error: ).*failed to find (?P<object>cpu|cpuset) cgroup'
    title: 'The {object} cgroup controller is disabled in the kernel or not delegated'
    object: {resource: 'cgroup {object}'}
    steps:
      - text: 'Enable the controller. For a rootless or containerized node, delegate it with systemd.'
        command: 'cat /sys/fs/cgroup/cgroup.controllers /proc/cmdline'
    sources: ['https://kubernetes.io/docs/concepts/architecture/cgroups/']

  credential-provider-missing:
    order: 20
    kind: failure
    in: ['*']
    component: kubelet
    quotes: false
    pattern: 'plugin binary (?:directory|executable) (?P<object>\S+) did not exist'
    title: 'The image credential provider is not installed at {object}'
    object: {file: '{object}', actual: missing}
    steps:
      - text: 'Install the binary, or correct --image-credential-provider-bin-dir.'
    sources: ['https://kubernetes.io/docs/reference/command-line-tools-reference/kubelet/']
