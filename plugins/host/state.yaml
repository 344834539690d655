state:
  os-release: {kind: resource, name: OS, fact: host.os}
  kernel: {kind: program, name: Linux, fact: host.kernel}
  cgroup-file-system: {kind: mount, name: /sys/fs/cgroup, fact: host.cgroup}
  selinux: {kind: setting, name: SELinux, fact: host.selinux}
  # Not the limits that the kernel derives from the amount of memory.
  sysctl: {kind: sysctl, name: sysctl, fact: host.sysctl, perRole: true, subjects: ['net.*', 'vm.*', 'kernel.panic*', fs.inotify.max_user_instances]}
  # Not those that the kernel loads when they are first used.
  modules: {kind: module, name: module, probe: host.kernel-settings, section: modules, pattern: '^module (overlay|br_netfilter) (\S+)'}
  packages:
    kind: program
    name: package
    probe: host.packages
    section: packages
    pattern: '^package (\S+) (\S+)'
    perRole: true
    upgradeChanges: ['kube*', cri-tools]
  mounts: {kind: mount, name: mount, probe: host.storage, section: holders, pattern: '^held (\S+) (\S+ \S+ r[ow])', perNode: ['*']}
