cause: cgroup-memory-disabled
component: host
title: Memory cgroup is disabled
sentence: The kernel on {node} is running without the memory cgroup
object: {resource: memory cgroup, actual: missing, expected: present}
messages:
  - 'missing required cgroups: memory'
  - 'Failed to find memory cgroup, you may need to add "cgroup_memory=1 cgroup_enable=memory"'
  - 'failed to find memory cgroup (v2)'
why: >-
  Some OS images, notably for Raspberry Pi, boot with the memory cgroup disabled. The kubelet and runc cannot set limits
  and exit.
impact: The kubelet and containers fail to start. The node is NotReady or cannot join.
diagnosis: The memory controller is disabled in /proc/cgroups or, on cgroup v2, missing from cgroup.controllers.
proof: check host.cgroups is failed
supports:
  - moderate: seen host.log.cgroup-memory-cmdline
  - moderate: seen host.log.cgroup-memory within 1440 minutes
  - strong: check host.cgroups is failed
  - strong: seen host.log.cgroup-memory within 10 minutes
prior: 0.1
decidedBy: [host.cgroup]
steps:
  - text: Check the kernel command line and confirm that the memory controller is missing.
    command: cat /proc/cmdline; cat /sys/fs/cgroup/cgroup.controllers 2>/dev/null || grep memory /proc/cgroups
  - text: >-
      Add "cgroup_enable=memory cgroup_memory=1" to the kernel command line and remove cgroup_disable=memory. With GRUB:
    command: cp -a /etc/default/grub /root/grub.bak && sed -i 's/cgroup_disable=memory//; s/^GRUB_CMDLINE_LINUX="/&cgroup_enable=memory cgroup_memory=1 /' /etc/default/grub && (update-grub || grub2-mkconfig -o /boot/grub2/grub.cfg)
    risk: 'To roll back: restore /root/grub.bak'
  - text: On a Raspberry Pi, append the parameters to the single line in cmdline.txt.
    command: sed -i.bak '1s/$/ cgroup_enable=memory cgroup_memory=1/' $(ls /boot/firmware/cmdline.txt /boot/cmdline.txt 2>/dev/null | head -n 1)
    risk: A second line in cmdline.txt prevents the node from booting; to roll back, restore cmdline.txt.bak
  - text: Drain and reboot the node, then check again.
    command: kubectl drain {node} --ignore-daemonsets --delete-emptydir-data; systemctl reboot
    risk: The node is down for a few minutes
sources:
  - https://docs.kernel.org/admin-guide/kernel-parameters.html
  - https://kubernetes.io/docs/concepts/architecture/cgroups/

checks:
  host.cgroups:
    component: host
    title: Memory cgroup
    showsHealth: true
    outcomes:
      - {if: host.cgroup-memory-enabled is 0, failed: 'Kernel was booted without the memory cgroup'}
      - if:
          all: [host.cgroup is cgroup2, host.cgroup-controllers exists, not host.cgroup-controllers contains memory]
        failed: cgroup v2 has no memory controller
    otherwise: {healthy: 'Memory cgroup is enabled'}

facts:
  host.cgroup-memory-enabled: {type: int, from: [host.cgroup], pattern: '^memory\s+\d+\s+\d+\s+(?P<value>[01])$'}

signatures:
  host.log.cgroup-memory:
    component: host
    title: Memory cgroup is missing
    in: ['*']
    pattern:
      - '(?:missing|failed to find) (?:required )?(?:cgroups?|subsystem)[^\n]*memory'
      - 'CGROUPS_MEMORY:? +missing'
      - 'CONFIG_MEMCG:? +(?:not set|missing)'
      - 'memory controllers status: bad \(fail\)'
      - '[Ff]ailed to find memory cgroup'
      - 'missing optional cgroups: .*memory'
      - 'Cgroup subsystems? not mounted: \[memory\]'
      - 'cgroup_disable=memory'
      - 'memory cgroup[^\n]{0,40}(?:not (?:mounted|enabled|supported|available)|disabled)'
      - 'cgroups: memory cgroup'
      - 'open /sys/fs/cgroup/memory/memory\.\S+: no such file'
      - '^memory\s+\d+\s+\d+\s+0\s*$'
      - '[Yy]our kernel does not support (?:cgroup )?memory limit'
      - '[Ff]ailed to find cgroup memory'
      - 'has some missing controllers: [^\n]*memory'

  host.log.cgroup-memory-cmdline:
    component: host
    health: degraded
    title: Memory cgroup is explicitly enabled
    in: [host.units]
    pattern: cgroup_enable=memory|cgroup_memory=1
