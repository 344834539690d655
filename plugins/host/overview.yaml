overview:
  os: {shows: os, fact: host.os}
  load: {shows: load, fact: host.load-per-cpu}
  memory-total: {shows: memory-total, fact: host.memory-total-kb}
  memory-available: {shows: memory-available, fact: host.memory-available-kb}
  disk: {shows: disk-percent, fact: host.disk-used-percent}
  uptime: {shows: uptime, fact: host.uptime}
  os-release: {shows: setting, name: OS, fact: host.os}
  kernel: {shows: setting, name: Linux, fact: host.kernel}
  cgroup-file-system: {shows: setting, name: /sys/fs/cgroup, fact: host.cgroup}
  selinux: {shows: setting, name: SELinux, fact: host.selinux}
  sysctl:
    shows: settings
    name: sysctl
    fact: host.sysctl
    perRole: true
    # Not the limits that the kernel derives from the amount of memory.
    subjects: ['net.*', 'vm.*', 'kernel.panic*', fs.inotify.max_user_instances]

facts:
  host.uptime: {type: real, from: [host.system], section: age, pattern: '^uptime (?P<value>[\d.]+)$'}
