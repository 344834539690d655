signatures:
  host.log.apparmor-signal:
    component: host
    health: degraded
    title: AppArmor blocks runc from signaling containers
    in: ['*']
    pattern: apparmor="DENIED" operation="signal"[^\n]*(?:runc|containerd|crun|docker|snap\.|podman|crio)

  host.log.avc-cni:
    component: host
    title: SELinux blocks CNI plugin installation
    in: ['*']
    pattern:
      - 'avc: +denied [^\n]*name=\"(?:net\.d|cni|multus\.d|calico[^\"]*|[^\"]*\.conflist[^\"]*|[^\"]*-cni(?:\.conf)?|flannel|cilium[^\"]*|loopback|portmap|bandwidth|host-local)\"'
      - 'avc: +denied [^\n]*path=\"/(?:opt/cni|etc/cni|var/lib/cni|run/flannel|var/lib/calico)[^\"]*\"'
      - 'avc: +denied [^\n]*comm=\"(?:install-cni[^\"]*|install|calico[^\"]*|flanneld?|cilium[^\"]*|kube-flannel|multus[^\"]*)\"'
      - 'avc: +denied [^\n]*comm=\"(?:cp|mv|touch|mkdir|sh|bash)\"[^\n]* name=\"(?:bin|net\.d|cni)\"'
      - 'SELinux is preventing [^\n]*(?:/opt/cni|/etc/cni|net\.d|install-cni|calico|flannel|cilium)'

  host.log.avc-container:
    component: host
    title: SELinux denied a container's access request
    in: ['*']
    pattern: 'avc: +denied [^\n]*scontext=\S*:(?:container_t|svirt_lxc_net_t|container_runtime_t|container_init_t|kubelet_t|spc_t)'

  host.log.cgroup-dirs-exhausted:
    component: host
    title: The kernel cannot allocate another memory cgroup
    in: ['*']
    pattern:
      - 'mkdir\S* (?:cannot create directory \S?)?/sys/fs/cgroup/memory/\S+?:? (?:[Cc]annot allocate memory|[Nn]o space left on device)'
      - 'mkdir: cannot create directory .?/sys/fs/cgroup/memory.*(?:allocate memory|space left)'
      - '/sys/fs/cgroup/memory/\S*(?:kubepods|docker|system\.slice)\S*: (?:cannot allocate memory|no space left on device)'

  host.log.conntrack-full:
    component: network
    title: The conntrack table is full
    pattern: 'nf_conntrack: (?:nf_conntrack: )?table full, dropping packet'

  host.log.control-plane-described:
    component: host
    health: healthy
    title: kubectl describe output for a control plane pod
    in: ['*']
    pattern: '^Name: +(?:kube-apiserver|kube-controller-manager|kube-scheduler|etcd)-\S+\s*$'

  host.log.disk-error:
    component: host
    title: Disk or filesystem failure
    pattern: 'I/O error(?:,| on) dev(?:ice)? (?:sd|vd|xvd|hd|nvme|mmcblk|md|dm-)|EXT4-fs error|Remounting filesystem read-only|XFS \([^)]*\): (?:Corruption|.*[Ss]hutting down)'

  host.log.disk-hardware:
    component: host
    health: degraded
    title: Disk or controller failure
    in: [host.kernel-log]
    pattern:
      - 'critical (?:medium|target) error, dev (?P<device>\S+)'
      - 'Unrecovered read error'
      - 'Sense Key : (?:Medium|Hardware) Error'
      - 'ata\d+(?:\.\d+)?: (?:exception Emask|failed command: (?:READ|WRITE))'
      - 'nvme nvme\d+: (?:I/O \d+ .*timeout|controller is down|Device not ready|resetting controller)'
      - 'I/O error, dev (?:sd|vd|xvd|hd|nvme|mmcblk|md|dm-)'

  # A `kubectl describe node` row: unlike a log line, it shows current state.
  host.log.under-disk-pressure:
    component: host
    title: The kubelet is evicting pods due to DiskPressure
    in: ['*']
    pattern: '^ *DiskPressure +True '

  host.log.disk-pressure:
    component: host
    title: The kubelet is evicting pods due to DiskPressure
    pattern:
      - 'EvictionThresholdMet.*(?:ephemeral|nodefs|imagefs|inodes)'
      - 'attempting to reclaim\W+(?:resourceName=\W*)?(?:ephemeral-storage|nodefs|imagefs|inodes)'
      - 'must evict pod\(?s?\)? to reclaim.*(?:ephemeral|nodefs|imagefs|inodes)'
      - 'The node (?:was low on resource: \[?(?:ephemeral-storage|nodefs|imagefs|inodes|DiskPressure)|had condition: \[DiskPressure)'
      - '\[DiskPressure\]'
      - 'has disk pressure'
      - 'DiskPressure +True'
      - 'KubeletHasDiskPressure'
      - 'node_kubelet_reached_disk'
      - 'NodeHasDiskPressure'
      - 'node\.kubernetes\.io/disk-pressure:NoSchedule'
      - 'untolerated taints? \{?node\.kubernetes\.io/disk-pressure'
      - 'had taint \{?node\.kubernetes\.io/disk-pressure'
      - 'ImageGCFailed.*(?:to free|required amount)'
      - 'FreeDiskSpaceFailed'
      - '[Ff]ailed to garbage collect required amount of images'
      - '[Dd]isk usage on image filesystem is (?:over|at)'
      - 'Image garbage collection failed[^\n]*(?:wanted to free|failed to garbage)'

  host.log.file-system-error:
    component: host
    health: degraded
    title: Filesystem error
    in: [host.kernel-log]
    pattern: 'EXT4-fs (?:error|warning) \(device (?P<device>[^)]+)\)|BTRFS (?:error|critical) \(device [^)]+\)|XFS \([^)]+\): (?:Metadata (?:corruption|CRC error)|Corruption)|(?:JBD2|jbd2): .*[Ee]rror'

  host.log.hardware-corrected:
    component: host
    health: degraded
    title: Hardware error was corrected automatically
    in: [host.kernel-log]
    pattern: '\[Hardware Error\]: event severity: corrected|CE memory (?:read|scrubbing) error|EDAC .*: \d+ CE '

  host.log.hardware-error:
    component: host
    health: degraded
    title: Hardware error
    in: [host.kernel-log]
    pattern: '\[Hardware Error\]: event severity: (?P<severity>recoverable|fatal)|mce: \[Hardware Error\]: (?:Machine check events logged|CPU \d+: Machine Check)'

  host.log.hung-task:
    component: host
    health: degraded
    title: A process has been blocked in the kernel for minutes
    pattern: task \S+ blocked for more than \d+ seconds|soft lockup

  host.log.inotify:
    component: host
    title: inotify instances or watches are exhausted
    pattern:
      - 'inotify_init\S*: too many open files'
      - 'inotify_add_watch [^:]*: no space left on device'
      - 'create inotify[^:]*: (?:too many open files|no space left on device)'
      - 'fsnotify watcher: too many open files'
      - 'Failed to (?:allocate directory watch|create inotify object|watch)[^\n]*: (?:Too many open files|No space left)'
      - '[Uu]nable to create inotify'
      - '(?:upper limit on inotify|inotify (?:watch(?:es)?|instances?) (?:limit )?(?:reached|exhausted))'
      - 'limit for number of file watchers reached'
      - '(?:fsnotify|inotify|watcher|watching|to watch|tail)[^\n]{0,80}(?:[Tt]oo many open files|[Nn]o space left on device)'
      - 'Failed to add (?:a )?watch for[^\n]*: (?:inotify watch limit reached|No space left)'
      - 'inotify watch limit reached'
      - 'failed to create (?:new )?watcher[^\n]*too many open files'
      - '[Ff]ailed to start cAdvisor[^\n]*(?:too many open files|no space left)'
      - 'failed complete: too many open files'

  host.log.kernel-oops:
    component: host
    health: degraded
    title: A kernel oops occurred
    in: [host.kernel-log]
    pattern: 'BUG: unable to handle|kernel BUG at |divide error: 0000|general protection fault[:,]|Oops: [0-9a-f]{4}|[Uu]nable to handle kernel (?:NULL pointer|paging request)'

  host.log.link-down:
    component: host
    health: degraded
    title: A network link went down
    in: [host.kernel-log]
    pattern: '(?P<link>\b(?:en|eth|bond|ib|wl)\w*): (?:NIC )?Link is [Dd]own|(?P<card>\b(?:en|eth)\w*): link (?:is not ready|down)'

  host.log.nfs-hangs:
    component: host
    health: degraded
    title: An NFS server is not responding
    in: [host.kernel-log]
    pattern: 'nfs: server (?P<server>\S+) not responding'

  host.log.oom:
    component: host
    health: degraded
    title: A process was OOM-killed
    in: [host.kernel-log]
    pattern: 'Out of memory: Kill(?:ed)? process|invoked oom-killer|oom-kill:constraint=|Memory cgroup out of memory|oom_reaper: reaped process|TaskOOM|System OOM encountered'

  host.log.oom-control-plane:
    component: host
    title: A Kubernetes component was OOM-killed
    in: [host.kernel-log]
    pattern: '[Oo]ut of memory: Kill(?:ed)? process \d+,? \((?P<process>etcd|kube-apiserver|kube-controller|kube-scheduler|kubelet|containerd|crio|dockerd)'

  host.log.page-allocation:
    component: host
    health: degraded
    title: Kernel memory allocation failed
    in: [host.kernel-log]
    pattern: '(?P<process>\S+): page allocation failure: order:\d+|SLUB: Unable to allocate memory'

  host.log.pids-limit:
    component: host
    health: degraded
    title: A cgroup reached its PID limit
    in: [host.kernel-log]
    pattern: 'cgroup: fork rejected by pids controller in (?P<group>\S+)'

  host.log.program-crash:
    component: host
    health: degraded
    title: A Kubernetes process crashed
    in: [host.kernel-log]
    pattern: '(?P<process>kubelet|containerd|containerd-shim\S*|runc|crun|crio|conmon|dockerd|etcd|kube-\w+|coredns|calico-\w+|cilium-\w+|flanneld|bird)\[\d+\]: segfault|traps: (?P<program>kubelet|containerd|runc|crun|crio|etcd|kube-\w+|cilium-\w+|bird)\[\d+\] (?:trap|general protection)'

  host.log.remounted-read-only:
    component: host
    health: degraded
    title: A filesystem was remounted read-only after an error
    in: [host.kernel-log]
    pattern: Remounting filesystem read-only|forced readonly

  host.log.selinux-enforcing:
    component: host
    health: degraded
    title: SELinux is enforcing
    in: [host.units]
    pattern: 'SELINUX=enforcing|SELinux status: +enabled|Current mode: +enforcing|^[Ee]nforcing\s*$|\bselinux enforcing\b|permissive=0|--selinux-enabled|enable_selinux = true|SELinux is preventing'

  host.log.selinux-named:
    component: host
    health: degraded
    title: The pasted text mentions SELinux
    in: [host.units]
    pattern: (?i)\bset(?:enforce)\b|\bgetenforce\b|\bselinux\b|\brestorecon\b|\bausearch\b|\baudit2allow\b|container_file_t|svirt_sandbox_file_t

  host.log.stall:
    component: host
    health: degraded
    title: A CPU stalled
    in: [host.kernel-log]
    pattern: '(?:rcu_\w+|rcu:.*) (?:self-)?detected (?:expedited )?stalls?|watchdog: BUG: soft lockup|NMI watchdog: Watchdog detected hard LOCKUP'

  host.log.swap:
    component: host
    title: The kubelet does not run with swap on
    pattern: '[Rr]unning with swap on is not supported|ERROR Swap\]: |/proc/swaps contain(?:s|ed)|Swap[^\n]*please disable swap|--fail-swap-on(?:=true)? flag'

  host.log.thermal:
    component: host
    health: degraded
    title: CPU thermal throttling
    in: [host.kernel-log]
    pattern: cpu clock throttled|Package temperature above threshold|temperature above threshold, cpu clock

  host.log.unregister-netdevice:
    component: host
    health: degraded
    title: The kernel cannot remove a network interface
    in: [host.kernel-log]
    pattern: 'unregister_netdevice: waiting for (?P<link>\S+) to become free'

  host.log.xfs-shutdown:
    component: host
    health: degraded
    title: An XFS filesystem shut down
    in: [host.kernel-log]
    pattern: 'XFS \((?P<device>[^)]+)\): .*[Ss]hutting down filesystem|XFS \([^)]+\): [Ff]ilesystem has been shut down'

  network.log.neighbor-overflow:
    component: network
    health: degraded
    title: The neighbor (ARP) table overflowed
    in: [host.kernel-log]
    pattern: 'neighbou?r: (?:arp|ndisc)_cache: neighbor table overflow|neighbou?r table overflow'
