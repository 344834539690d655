checks:
  host.cgroup-hybrid:
    component: host
    title: One version of control groups
    outcomes:
      - if:
          all:
            - host.cgroup-unified[/sys/fs/cgroup] is cgroup2
            - host.cgroup-v1-mount[/sys/fs/cgroup/memory] is cgroup
        degraded: 'Version 2 is in use, yet something mounted version 1 beside it: controllers there are lost to pods'
      - {if: host.cgroup exists, healthy: One has them all}
    otherwise: {unknown: Not known}

  host.cgroup-v1-controllers:
    component: host
    title: 'Control groups, version 1: all controllers'
    outcomes:
      - if:
          all:
            - host.cgroup is cgroup
            - any:
                - host.cgroup-v1-enabled[cpu] is 0
                - host.cgroup-v1-enabled[cpuacct] is 0
                - host.cgroup-v1-enabled[cpuset] is 0
                - host.cgroup-v1-enabled[devices] is 0
                - host.cgroup-v1-enabled[freezer] is 0
                - host.cgroup-v1-enabled[memory] is 0
                - host.cgroup-v1-enabled[pids] is 0
        failed: The kernel was started without the controller {subject}
      - {if: host.cgroup is cgroup, healthy: All are enabled}
      - {if: host.cgroup is cgroup2, healthy: The node uses version 2}
    otherwise: {unknown: Not known}

  host.cgroup-v2-controllers:
    component: host
    title: 'Control groups, version 2: all controllers'
    outcomes:
      - if:
          all:
            - host.cgroup is cgroup2
            - host.cgroup-controllers exists
            - any:
                - not host.cgroup-controllers matches \bcpuset\b
                - not host.cgroup-controllers matches \bcpu\b
                - not host.cgroup-controllers matches \bmemory\b
                - not host.cgroup-controllers matches \bpids\b
        failed: 'The kernel offers only {host.cgroup-controllers}: the kubelet needs cpu, cpuset, memory and pids'
      - {if: host.cgroup is cgroup2 and host.cgroup-controllers exists, healthy: '{host.cgroup-controllers}'}
      - {if: host.cgroup is cgroup, healthy: The node uses version 1}
    otherwise: {unknown: Not known}

  host.cgroup-version:
    component: host
    title: Version of control groups fits the kubelet
    outcomes:
      - if: host.cgroup is cgroup and kubelet.version-minor at least 35
        degraded: 'Version 1: this kubelet refuses it unless failCgroupV1 is false'
      - {if: host.cgroup exists, healthy: '{host.cgroup}'}
    otherwise: {unknown: Not known}

  host.control-group-count:
    component: host
    title: Number of memory control groups
    outcomes:
      - if: host.cgroup-count at least 60000
        failed: '{host.cgroup-count} memory control groups: the kernel allows 65535'
      - if: host.cgroup-count at least 30000
        degraded: '{host.cgroup-count} memory control groups: the kernel seems to leak them'
    otherwise: {healthy: Far from the limit}

  host.kernel-release:
    component: host
    title: Kernel and control groups
    outcomes:
      - if: host.cgroup is cgroup2 and host.kernel matches "^(?:3|4\.(?:[0-9]|1[0-4]))\."
        failed: Kernel {host.kernel} is too old for control groups version 2 (4.15 at least)
      - if: host.cgroup is cgroup2 and host.kernel matches "^(?:4|5\.[01])\."
        degraded: Kernel {host.kernel} knows control groups version 2 only in part (5.8 is advised)
    otherwise: {healthy: They fit}

facts:
  host.cgroup: {type: text, from: [host.cgroup], pattern: '^\S+ /sys/fs/cgroup(?:/memory)? (?P<value>cgroup2?) '}
  host.cgroup-controllers:
    type: text
    from: [host.cgroup]
    pattern: ^(?P<value>[a-z_ ]+)$
    section: /sys/fs/cgroup/cgroup.controllers
  host.cgroup-count: {type: int, from: [host.cgroup], pattern: '^memory\s+\d+\s+(?P<value>\d+)\s+[01]$'}
  host.cgroup-unified:
    type: text
    from: [host.cgroup]
    pattern: '^\S+ (?P<subject>/sys/fs/cgroup(?:/unified)?) (?P<value>cgroup2) '
  host.cgroup-v1-enabled:
    type: int
    from: [host.cgroup]
    pattern: ^(?P<subject>[a-z_]+)\s+\d+\s+\d+\s+(?P<value>[01])$
  host.cgroup-v1-mount:
    type: text
    from: [host.cgroup]
    pattern: '^\S+ (?P<subject>/sys/fs/cgroup/\S+) (?P<value>cgroup) '

probes:
  host.cgroup:
    component: host
    writer: root
    title: 'Control groups: version and memory controller'
    ask: stat -fc %T /sys/fs/cgroup; cat /proc/cgroups
    run: !file cgroup.sh
    kilobytes: 64
    recognise: ^(cpuset|cpu|memory|pids)\s+\d+\s+\d+\s+[01]$
