checks:
  host.inotify:
    component: host
    title: inotify instances and watches
    outcomes:
      - {if: seen host.log.inotify within 30 minutes, failed: No inotify instance or watch is left on this node}
      - if: host.inotify-percent at least 95
        degraded: >-
          root holds {host.inotify-percent} % of its inotify instances: the next program that watches files fails
    otherwise: {healthy: Nothing complains of a lack}

  host.open-files:
    component: host
    title: Room for open files
    outcomes:
      - if: host.open-files-percent at least 95
        failed: '{host.open-files-percent} % of fs.file-max are open: opening fails soon'
      - {if: host.open-files-percent at least 80, degraded: '{host.open-files-percent} % of fs.file-max are open'}
      - {if: host.open-files-percent exists, healthy: '{host.open-files-percent} % of the limit'}
    otherwise: {unknown: Not known}

  host.overcommit:
    component: host
    title: Memory is promised as the kubelet expects
    outcomes:
      - if: host.sysctl[vm.overcommit_memory] is 2
        degraded: 'vm.overcommit_memory is 2: programs written in Go are refused memory that is free'
      - {if: 'host.sysctl[vm.overcommit_memory] exists', healthy: 'vm.overcommit_memory is {host.sysctl}'}
    otherwise: {unknown: Not known}

  host.panic-on-oom:
    component: host
    title: Want of memory does not stop the machine
    outcomes:
      - if: host.sysctl[vm.panic_on_oom] above 0
        degraded: 'vm.panic_on_oom is {host.sysctl}: the kernel stops the whole node when memory runs out'
      - {if: 'host.sysctl[vm.panic_on_oom] exists', healthy: The kernel ends a process instead}
    otherwise: {unknown: Not known}

  host.sysctl-files:
    component: host
    title: No file turns forwarding off at the next start
    outcomes:
      - if: host.sysctl-file-off exists
        degraded: '{host.sysctl-file-off} sets {subject} to 0: it applies at the next boot, or sysctl --system'
      - {if: host.sysctl exists, healthy: None does}
    otherwise: {unknown: Not known}

  host.tasks:
    component: host
    title: Room for processes
    outcomes:
      - if: host.tasks-percent at least 90
        failed: '{host.tasks-percent} % of the possible processes and threads exist: new ones are refused soon'
      - if: host.tasks-percent at least 75
        degraded: '{host.tasks-percent} % of the possible processes and threads exist'
      - {if: host.tasks-percent exists, healthy: '{host.tasks-percent} % are in use'}
    otherwise: {unknown: Not known}

facts:
  host.bridge-netfilter: {type: text, from: [host.kernel-settings], pattern: '^bridge-netfilter (?P<value>\S+)'}
  host.inotify-instances: {type: int, from: [host.kernel-settings], pattern: '^inotify-instances (?P<value>\d+)'}
  host.inotify-percent: {type: int, from: [host.kernel-settings], pattern: '^inotify-percent (?P<value>\d+)$'}
  host.module:
    type: text
    from: [host.kernel-settings]
    pattern: ^module (?P<subject>\S+) (?P<value>loaded|not-loaded)
  host.open-files-percent: {type: int, from: [host.kernel-settings], pattern: '^open-files-percent (?P<value>\d+)$'}
  host.overlay: {type: text, from: [host.kernel-settings], pattern: '^overlay-filesystem (?P<value>\S+)'}
  host.processes: {type: int, from: [host.kernel-settings], pattern: '^processes (?P<value>\d+)'}
  host.sysctl:
    type: int
    from: [host.kernel-settings]
    pattern: ^(?P<subject>(?:net|fs|kernel|vm|user)\.[a-zA-Z0-9_.-]+) = (?P<value>-?\d+)$
  host.sysctl-file-off:
    type: text
    from: [host.kernel-settings]
    pattern: '^(?P<value>/\S+?): *-?(?P<subject>net[./]ipv4[./]ip_forward|net[./]bridge[./]bridge-nf-call-iptables) *= *0 *$'
  host.tasks-percent: {type: int, from: [host.kernel-settings], pattern: '^tasks-percent (?P<value>\d+)$'}

probes:
  host.kernel-settings:
    component: host
    writer: root
    title: Kernel modules and sysctls that Kubernetes needs
    ask: sysctl net.ipv4.ip_forward net.bridge.bridge-nf-call-iptables
    run: !file kernel-settings.sh
    seconds: 8
    kilobytes: 64
    syntax: ini
    recognise: ^(net|fs|kernel|vm|user)\.[a-zA-Z0-9_.-]+ = -?\d
