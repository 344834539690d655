state:
  os-release: {kind: resource, name: OS, fact: host.os}
  kernel: {kind: program, name: Linux, fact: host.kernel, readBy: {host: ['*']}, keep: ['*']}
  kernel-parameters:
    kind: setting
    name: cmdline
    probe: host.boots
    section: current
    pattern: &parameter '^boot (\S+) (\S+)'
    perRole: true
    readBy: {kubelet: ['*cgroup*'], network: [ipv6.disable, net.ifnames], runtime: [selinux, enforcing, apparmor, lsm]}
  previous-kernel: {kind: program, name: journalctl -b -1, probe: host.boots, section: previous, pattern: '^boot (Linux) (\S+)', earlierOf: [kernel]}
  previous-parameters: {kind: setting, name: journalctl -b -1, probe: host.boots, section: previous, pattern: *parameter, unless: '^boot Linux ', earlierOf: [kernel-parameters]}
  cgroup-file-system: {kind: mount, name: /sys/fs/cgroup, fact: host.cgroup, readBy: {kubelet: ['*'], runtime: ['*']}}
  selinux: {kind: setting, name: SELinux, fact: host.selinux, readBy: {host: ['*=enforcing']}}
  # Not the limits that the kernel derives from the amount of memory.
  sysctl:
    kind: sysctl
    name: sysctl
    fact: host.sysctl
    perRole: true
    subjects: ['net.*', 'vm.*', 'kernel.panic*', fs.inotify.max_user_instances]
    readBy:
      network: ['net.*']
      kubelet: [vm.overcommit_memory, vm.panic_on_oom, 'kernel.panic*', 'fs.inotify.*']
  # https://docs.kernel.org/networking/ip-sysctl.html
  tuning:
    kind: sysctl
    name: sysctl
    probe: host.inventory
    section: sysctl
    atBoot: sysctl-at-boot
    pattern: '^ *-?([\w.-]+) *= *(.*\S)'
    unless: '^net\.ipv4\.ip_forward '
    perRole: true
    perNode: ['*_mem', '*mem_max', '*tcp_?mem', '*_orphans', '*_buckets', '*_max', '*_backlog', '*_entries', '*max_user_watches', 'net.ipv4.conf.*.forwarding']
    routine: ['added *', 'removed *']
    readBy:
      network: ['*.rp_filter', '*.forwarding', '*.arp_*', '*.disable_ipv6', '*.icmp_echo_ignore_all', '*.ip_default_ttl', '*.ip_local_*', '*.gc_thresh?', '*.nf_conntrack_max']
      kubelet: ['fs.inotify.*', kernel.pid_max]
  # Not those that the kernel loads when they are first used.
  modules:
    kind: module
    name: module
    probe: host.kernel-settings
    section: modules
    pattern: '^module (overlay|br_netfilter) (\S+)'
    readBy: {runtime: ['* overlay=not-loaded'], network: ['* br_netfilter=not-loaded']}
  packages:
    kind: program
    name: package
    probe: host.packages
    section: packages
    pattern: '^package (\S+) (\S+)'
    perRole: true
    upgradeChanges: ['kube*', cri-tools]
    readBy: {kubelet: [kubelet], runtime: ['containerd*', 'cri-o*', runc, crun], cni: [kubernetes-cni]}
    keep: ['*']
  dpkg-log: {kind: program, name: /var/log/dpkg.log, probe: host.packages, section: upgrades, pattern: &upgrade '^upgraded (\S+) \S+ (\S+)', earlierOf: [packages]}
  dnf-log: {kind: program, name: /var/log/dnf.rpm.log, probe: host.packages, section: rpm-upgrades, pattern: *upgrade, earlierOf: [packages]}
  other-packages:
    kind: program
    name: package
    probe: host.inventory
    section: packages
    pattern: '^package (\S+) (\S+)'
    unless: '^package (?:kube|containerd|cri-|runc |crun |docker)'
    perNode: ['*']
    upgradeChanges: ['*']
    readBy: {firewall: ['added firewalld=*', 'added ufw=*', 'removed iptables=*', 'removed nftables=*']}
    keep: ['*']
  binaries:
    kind: program
    probe: host.inventory
    section: programs
    pattern: '^program (\S+) (.+)'
    upgradeChanges: ['*']
    readBy: {kubelet: ['*/kubelet'], runtime: ['*/containerd*', '*/crio', '*/runc', '*/crun'], firewall: ['*/iptables']}
    keep: ['*']
  enabled-units:
    kind: unit
    probe: host.inventory
    section: units
    pattern: '^unit (\S+) (\S+)'
    unless: '^unit kubelet\.'
    perNode: ['*']
    readBy: {runtime: ['removed containerd.service=*', 'removed crio.service=*', '* containerd.service=masked']}
  mounts:
    kind: mount
    name: mount
    probe: host.storage
    section: holders
    pattern: '^held (\S+) (\S+ \S+ r[ow])'
    perNode: ['*']
    readBy: {host: ['*']}
    # A device may get another name at each boot.
    routine: ['changed *=/dev/* rw']
  modified-files: {kind: file, fact: host.file.changed, subjects: ['*'], times: true}
  # https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/#recovering-from-a-failure-state
  file-copies:
    kind: file
    probe: host.copies
    copies:
      '^(/.+)\.(?:orig|old|bak|rpmsave|dpkg-old)$': '\1'
      '/kubeadm-backup-manifests-[^/]+/(.+)$': '{path.manifests}/\1'
