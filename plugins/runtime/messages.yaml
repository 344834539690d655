# Errors in pasted text that state their own cause, whichever log, event or command output carries them.
signatures:
  image-schema-1:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'manifest\.v1\+prettyjws\W+ is no longer supported|Pulling Schema 1 images have been deprecated and disabled'
    title: 'containerd 2 does not pull Docker schema 1 images'
    object: {apiField: spec.containers.image, in: Pod}
    steps:
      - text: 'Use a newer image, or rebuild it in the OCI or schema 2 format.'
    sources: ['https://github.com/containerd/containerd/blob/main/docs/containerd-2.0.md']

  image-short-name:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'short name mode is enforcing|short-name \S+ did not resolve to an alias'
    title: 'CRI-O rejects a short image name that has no registry'
    object: {apiField: spec.containers.image, in: Pod}
    steps:
      - text: 'Use the fully qualified image name, or add an alias in registries.conf.'
    sources: ['https://kubernetes.io/docs/concepts/containers/images/']

  registry-plain-http:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'https://(?P<object>[^/\s]+)/v2/.*server gave HTTP response to HTTPS client'
    title: 'The registry {object} serves HTTP, but the runtime uses HTTPS'
    object: {resource: '{object}'}
    steps:
      - text: 'Enable TLS on the registry, or configure its http:// endpoint in the runtime on every node.'
    sources: ['https://github.com/containerd/containerd/blob/main/docs/hosts.md']

  crio-config-rejected:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: '(?i:validating (?:runtime|root|network|api|image) config): \S'
    title: 'CRI-O rejects its configuration'
    object: {file: /etc/crio, actual: invalid}
    steps:
      - text: 'Correct the rejected setting in /etc/crio/crio.conf or /etc/crio/crio.conf.d, or install the binary that the error names.'
    sources: ['https://github.com/cri-o/cri-o/blob/main/docs/crio.conf.5.md']

  docker-api-too-old:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'client version (?P<object>[\d.]+) is too old\. Minimum supported API version'
    title: 'Docker Engine no longer supports the API version {object} of its client'
    object: {program: Docker API, actual: '{object}'}
    steps:
      - text: 'Upgrade the client, such as cri-dockerd, or roll back Docker Engine.'
    sources: ['https://docs.docker.com/reference/api/engine/']

  bpf-memory-exhausted:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'error loading seccomp filter.*errno 524'
    title: 'seccomp filters cannot load: net.core.bpf_jit_limit is reached'
    object: {sysctl: net.core.bpf_jit_limit}
    steps:
      - text: 'Raise net.core.bpf_jit_limit with sysctl, then update the kernel: some versions leak BPF JIT memory.'
    sources: ['https://docs.kernel.org/admin-guide/sysctl/net.html']

  descriptor-limit-huge:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'unable to allocate file descriptor table - out of memory'
    title: 'The open file limit that containers inherit is too high'
    object: {setting: LimitNOFILE, in: '{unit.runtime}'}
    steps:
      - text: 'Replace LimitNOFILE=infinity in the runtime unit with a finite value, then recreate the pod.'
    sources: ['https://man7.org/linux/man-pages/man5/systemd.exec.5.html']

  root-on-ramdisk:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'pivot_root\W+[Ii]nvalid argument'
    title: 'pivot_root fails, usually because the node runs from an initramfs or a chroot'
    object: {mount: /}
    steps:
      - text: 'Boot with switch_root to a disk or tmpfs.'
        command: 'findmnt /'
    sources: ['https://man7.org/linux/man-pages/man2/pivot_root.2.html']

  keyring-full:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'create (?:session key|keyring \S+): [Dd]isk quota exceeded'
    title: 'The kernel keyring quota (kernel.keys.maxkeys) is exhausted'
    object: {sysctl: kernel.keys.maxkeys}
    steps:
      - text: 'Raise kernel.keys.maxkeys and kernel.keys.maxbytes on the host.'
        command: 'cat /proc/key-users'
    sources: ['https://man7.org/linux/man-pages/man7/keyrings.7.html']

  handler-missing:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'no runtime for \W*(?P<object>[\w.-]+)\W* is configured|failed to find runtime handler (?P<handler>\S+) from runtime list'
    title: 'The RuntimeClass handler {object} is not configured in the container runtime'
    object: {setting: 'runtimes.{object}', in: '{path.runtime-settings}', actual: missing}
    steps:
      - text: 'Add the handler to the runtime configuration, or schedule the pod on a node that has it.'
    sources: ['https://kubernetes.io/docs/concepts/containers/runtime-class/']

  too-many-containers:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: '(?:ListContainers|ListPodSandbox|GenericPLEG).*message larger than max'
    title: 'Too many dead containers or sandboxes: their list exceeds the gRPC message limit'
    object: {program: '{unit.runtime}'}
    steps:
      - text: 'Remove exited containers and stopped sandboxes with crictl.'
    sources: ['https://kubernetes.io/docs/concepts/architecture/garbage-collection/']

  docker-option-twice:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: 'specified both as a flag and in the configuration file: (?P<object>[\w-]+)'
    title: 'The Docker option {object} is set both in daemon.json and as a flag'
    object: {setting: '{object}', in: /etc/docker/daemon.json}
    steps:
      - text: 'Remove it from either the unit or daemon.json.'
    sources: ['https://docs.docker.com/engine/daemon/troubleshoot/']

  gpu-driver-mismatch:
    order: 20
    kind: failure
    in: ['*']
    component: runtime
    quotes: false
    pattern: '(?i:nvml.*driver/library version mismatch)'
    title: 'The loaded NVIDIA driver and its libraries have different versions'
    object: {module: nvidia}
    steps:
      - text: 'Drain and reboot the node to load the updated driver.'
    sources: ['https://docs.nvidia.com/datacenter/cloud-native/container-toolkit/latest/troubleshooting.html']
