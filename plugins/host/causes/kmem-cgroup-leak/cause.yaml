cause: kmem-cgroup-leak
component: host
title: Kernel leaks memory cgroups (kmem accounting)
sentence: '{node} has {host.cgroup-count} memory cgroups; the kernel limit is 65535'
object: {resource: memory cgroup, actual: '{host.cgroup-count}'}
messages:
  - 'mkdir /sys/fs/cgroup/memory/kubepods/...: cannot allocate memory'
  - 'SLUB: Unable to allocate memory on node -1'
why: >-
  Kernel 3.10 (and others before 4.x) never frees the cgroup of an exited container that used kernel memory accounting.
  At 65535 cgroups, pods fail to start with "cannot allocate memory" despite free memory and disk.
impact: New pods fail to start with "cannot allocate memory" despite free memory.
diagnosis: /proc/cgroups shows at least 64000 memory cgroups; the limit is 65535.
proof: host.cgroup-count at least 64000
supports:
  - strong: seen host.log.cgroup-dirs-exhausted
  - strong: seen host.log.slub
  - strong: seen host.log.cgroup-count-high
  - strong: host.cgroup-count at least 60000
  - hint: seen host.log.kernel-310
prior: 0.1
decidedBy: [host.cgroup, host.kernel-log]
steps:
  - text: Check the memory cgroup count.
    command: grep memory /proc/cgroups
  - text: Drain and reboot the node to free the cgroups.
    command: kubectl drain {node} --ignore-daemonsets --delete-emptydir-data
    risk: Pods are rescheduled to other nodes
  - text: For a permanent fix, upgrade the kernel or add cgroup.memory=nokmem to the kernel command line.
    risk: Requires a node reboot
sources:
  - https://github.com/kubernetes/kubernetes/issues/61937
  - https://docs.kernel.org/admin-guide/kernel-parameters.html

signatures:
  host.log.cgroup-count-high:
    component: host
    title: Memory cgroup count is near the kernel limit
    in: ['*']
    pattern: ^memory\s+\d+\s+(?:[56]\d{4})\s+1\s*$

  host.log.kernel-310:
    component: host
    health: degraded
    title: Kernel 3.10 (CentOS or RHEL 7)
    in: [host.units]
    pattern: \b3\.10\.0-\d+

  host.log.slub:
    component: host
    title: A cgroup is running out of kernel memory (kmem)
    in: ['*']
    pattern: 'SLUB: Unable to allocate memory on node|cat \S*memory\.kmem\.slabinfo|cgroup\.memory=nokmem'
