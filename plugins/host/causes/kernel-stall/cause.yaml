cause: kernel-stall
component: host
title: Kernel lockup or RCU stall
sentence: CPUs on {node} stalled for many seconds
object: {program: Linux}
messages:
  - 'watchdog: BUG: soft lockup - CPU#... stuck for'
  - 'rcu_sched detected stalls on CPUs/tasks'
  - 'Watchdog detected hard LOCKUP'
  - 'task ... blocked for more than 120 seconds'
why: >-
  A kernel or driver bug, or CPU steal by the hypervisor, freezes the node for seconds or indefinitely. Restarts,
  expired leases, and leader loss seen after the reboot are only symptoms; the cause is in the previous boot's kernel
  log.
impact: The node freezes and may become NotReady. Leases expire, leader elections are lost, and pods restart.
diagnosis: The kernel log shows a lockup or RCU stall in the last 24 hours. Hung tasks are supporting evidence.
supports:
  - strong: seen host.log.stall within 1440 minutes
  - strong: seen host.log.stall-more within 1440 minutes
  - hint: seen host.log.hung-task
contradicts:
  - moderate: host.steal-percent at least 10
prior: 0.3
decidedBy: [host.kernel-log, host.system]
steps:
  - text: Check the kernel log from the previous boot.
    command: journalctl -k -b -1 --no-pager | grep -iE 'stall|lockup|blocked for|panic|BUG' | tail -n 40
  - text: Check for known issues with this kernel and boot a different one.
    command: uname -r; ls /boot/vmlinuz-*
    risk: The node reboots; drain it first.
  - text: On a VM, check the hypervisor load.
    command: vmstat 1 5
sources:
  - https://www.kernel.org/doc/html/latest/RCU/stallwarn.html
  - https://www.kernel.org/doc/html/latest/admin-guide/lockup-watchdogs.html

signatures:
  host.log.stall-more:
    component: host
    title: Kernel reported a stall or lockup
    in: ['*']
    pattern: 'rcu[^\n]{0,30}detected (?:expedited )?stalls? on CPUs|rcu\w* kthread (?:starved|timer wakeup)|watchdog: BUG: soft lockup|detected hard LOCKUP|Kernel panic - not syncing: (?:softlockup|hung_task|Hard LOCKUP)'
