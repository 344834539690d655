# Dependencies on the node. Each line of current state is a fault only if `error` matches a current symptom.
signatures:
  file-immutable:
    order: 10
    kind: dependency
    in: [host.places]
    pattern: '^-{4,5}[ia][\w-]{8,} (?P<object>/\S+)$'
    error: '{object}\S* operation not permitted'
    title: '{object} has the immutable or append-only attribute (chattr)'
    object: {file: '{object}'}
    why: Even root cannot modify the file.
    steps:
      - text: Remove the immutable or append-only attribute.
        command: 'chattr -ia {object}'
    sources: ['https://man7.org/linux/man-pages/man1/chattr.1.html']

  file-not-executable:
    order: 11
    kind: dependency
    in: [host.places]
    pattern: '^-..-..-..-\S* .* (?P<object>/\S*(?:bin|cni|libexec)/\S+)$'
    error: '{object}\W+[Pp]ermission denied'
    title: '{object} is not executable'
    object: {file: '{object}'}
    steps:
      - text: Restore the file's execute permission.
        command: 'chmod +x {object}'
    sources: ['https://man7.org/linux/man-pages/man2/execve.2.html']

  file-not-directory:
    order: 12
    kind: dependency
    in: [host.places]
    pattern: '^-[rwx-]{9}\S* .* (?P<object>/\S+)$'
    error: '{object}\S* not a directory'
    title: '{object} is a file, but must be a directory'
    object: {file: '{object}'}
    steps:
      - text: Move the file elsewhere and create a directory in its place.
    sources: ['https://man7.org/linux/man-pages/man7/path_resolution.7.html']

  symlink-dangling:
    order: 13
    kind: dependency
    in: [host.places]
    pattern: '^l[rwx]{9}\S* .* (?P<object>/\S+) -> (?P<detail>\S+)$'
    error: '{object}\W+(?:no such file|file exists|too many levels)'
    title: '{object} is a broken symlink to {detail}'
    object: {file: '{object}', actual: '-> {detail}'}
    steps:
      - text: Restore the symlink's target, or remove the symlink.
        command: 'namei -l {object}'
    sources: ['https://man7.org/linux/man-pages/man7/path_resolution.7.html']

  path-hidden:
    order: 14
    kind: dependency
    in: ['*.unit-files']
    pattern: '^(?P<object>(?:InaccessiblePaths|ReadOnlyPaths|TemporaryFileSystem|NoExecPaths)=-?(?P<path>/[^\s:]+).*)'
    error: '{path}\S* (?:no such file|permission denied|read-only)'
    title: 'The {component} unit restricts access to a required path: {object}'
    object: {setting: '{object}', in: '{component}'}
    why: 'The path looks normal from a shell, but the service has its own mount namespace.'
    steps:
      - text: 'Remove the path restriction from the unit, then reload systemd and restart the service.'
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.exec.html']

  scheduled-job:
    order: 70
    kind: dependency
    in: [host.changes]
    suspected: true
    pattern: '^\S+ changed (?P<object>/\S+\.timer|/etc/cron\.d/\S+|/usr/local/s?bin/\S+)$'
    unless: '/(?:kube[a-z]+|containerd\S*|runc|crictl|ctr|etcd\w*)$'
    error: 'ended=Error exit=137|code=killed'
    title: '{component} keeps being killed; script or scheduled job {object} was recently added or changed'
    object: {file: '{object}'}
    steps:
      - text: 'Check what the script or scheduled job runs, and disable it.'
        command: 'cat {object}'
    sources: ['https://www.freedesktop.org/software/systemd/man/latest/systemd.timer.html']

  mount-noexec:
    order: 9
    kind: dependency
    in: [host.places]
    pattern: '^mount (?P<path>/\S+) (?P<object>/\S*) \S*\bnoexec\b'
    error: '(?:exec|spawning|executable)\W+{path}\W+[Pp]ermission denied'
    title: '{object} is mounted noexec, so {path} cannot run'
    object: {mount: '{object}', actual: noexec}
    steps:
      - text: Remount the filesystem with the exec option, and update /etc/fstab.
        command: 'findmnt {object}'
    sources: ['https://man7.org/linux/man-pages/man8/mount.8.html']

  mount-read-only:
    order: 9
    kind: dependency
    in: [host.places]
    pattern: '^mount (?P<path>/\S+) (?P<object>/\S*) ro\b'
    error: '{path}\S* read-only file system'
    title: '{object} is mounted read-only'
    object: {mount: '{object}', actual: ro}
    steps:
      - text: Check the kernel log for disk errors, then remount the filesystem read-write.
        command: 'findmnt {object}'
    sources: ['https://man7.org/linux/man-pages/man8/mount.8.html']

  database-locked:
    order: 15
    kind: dependency
    in: [host.suspended]
    pattern: '^lock (?P<detail>\d+ \S+) (?P<object>/\S+/member/(?:snap/db|wal/\S+))$'
    unless: '^lock \d+ (?:etcd|k3s\S*) '
    error: '^etcd\.'
    title: 'Another process holds a lock on {object}: PID {detail}'
    object: {program: 'PID {detail}'}
    steps:
      - text: Stop the process holding the lock.
        command: 'lslocks'
    sources: ['https://man7.org/linux/man-pages/man8/lslocks.8.html']

  port-held:
    order: 60
    kind: dependency
    in: [network.listeners]
    suspected: true
    pattern: '\bLISTEN\s.*?:(?P<port>\d+)\s.*users:\(\((?P<object>"[^"]+",pid=\d+)'
    unless: 'users:\(\("(?:kube|etcd|k3s|k0s|rke2|containerd|crio|coredns)'
    error: 'listen tcp\d? \S*:{port}: bind: address already in use'
    title: 'Another process is listening on port {port}: {object}'
    object: {program: '{object}', actual: ':{port}'}
    steps:
      - {text: 'Stop the process using the port, or move it to another port; the component then starts automatically.'}
    sources: ['https://man7.org/linux/man-pages/man2/bind.2.html']

  # The kernel names the cgroup of the process, not the ancestor that has the limit.
  pod-pid-limit:
    order: 60
    kind: dependency
    in: [host.kernel-log]
    suspected: true
    pattern: 'fork rejected by pids controller in \S*?(?P<object>kubepods[\w.-]*(?:/[\w.-]+)??)/[\w-]*pod(?P<uid>[0-9a-f]{8})'
    error: 'PodSandbox.*\b{uid}.*OCI runtime create failed'
    title: 'A PID limit (TasksMax or podPidsLimit) prevents a pod from starting in {object} on {node}'
    object: {setting: pids.max, in: '{object}'}
    steps:
      - text: Find the limit on the pod's cgroup or one of its parents, and raise it.
        command: 'find /sys/fs/cgroup -path ''*kubepods*'' -name pids.max -exec grep -Hv max {} +'
    sources: ['https://docs.kernel.org/admin-guide/cgroup-v1/pids.html']

  # etcd exits with a panic that omits the path and the errno.
  database-immutable:
    order: 9
    kind: dependency
    in: [host.places]
    pattern: '^-{4,5}[ia][\w-]{8,} (?P<object>/\S+/member/(?:snap/db|wal/\S+))$'
    error: '^etcd\.|{object}\S* operation not permitted'
    title: '{object} has the immutable or append-only attribute (chattr)'
    object: {file: '{object}'}
    why: Even root cannot modify the file.
    steps:
      - text: Remove the immutable or append-only attribute.
        command: 'chattr -ia {object}'
    sources: ['https://man7.org/linux/man-pages/man1/chattr.1.html']
