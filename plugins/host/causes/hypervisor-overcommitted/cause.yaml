cause: hypervisor-overcommitted
component: host
title: High CPU steal
sentence: '{node} lost {host.steal-percent}% of its CPU time to other virtual machines'
object: {resource: CPU, actual: 'steal {host.steal-percent}%'}
messages:
  - 'watchdog: BUG: soft lockup'
  - 'rcu_sched kthread starved for'
why: >-
  The hypervisor's CPUs are overcommitted. The VM shows little load, yet operations stall for seconds: leases expire, etcd reelects its leader, and
  failed probes restart healthy containers.
impact: Requests are slow, leases expire, the etcd leader changes, and probe timeouts restart healthy pods.
diagnosis: CPU steal time on the node is at least 20%.
proof: host.steal-percent at least 20
supports:
  - strong: seen host.text.steal
  - strong: host.steal-percent at least 10
  - hint: seen host.log.stall-more
prior: 0.25
decidedBy: [host.system, host.memory]
steps:
  - text: Check CPU steal in the st column of vmstat.
    command: vmstat 1 10
  - text: Migrate VMs off the hypervisor or give this VM dedicated CPUs.
sources:
  - https://man7.org/linux/man-pages/man5/proc_stat.5.html
  - https://etcd.io/docs/latest/tuning/

facts:
  host.steal-percent: {type: int, from: [host.system], pattern: '^steal-percent (?P<value>\d+)$', title: 'CPU steal time'}

signatures:
  host.text.steal:
    component: host
    title: CPU steal time is high
    in: ['*']
    pattern: '%?Cpu\S*:? [^\n]*[ ,](?:[1-9]\d|100)[.,]\d+ ?%? ?st\b'
