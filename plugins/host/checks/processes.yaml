checks:
  host.descriptors:
    component: host
    title: Per-service open file limits
    outcomes:
      - if: host.descriptors-percent at least 95
        failed: '{subject} is at {host.descriptors-percent}% of its open file limit: new connections will fail'
      - if: host.descriptors-percent at least 80
        degraded: '{subject} is at {host.descriptors-percent}% of its open file limit (LimitNOFILE)'
      - {if: host.descriptors-percent exists, healthy: '{subject} uses {host.descriptors-percent}% of its open file limit'}
    otherwise: {unknown: 'No data on per-service open file limits'}

  host.programs-current:
    component: host
    title: Pending service restarts
    outcomes:
      - if: host.program is replaced
        degraded: '{subject} is still running the pre-upgrade binary: restart it when convenient'
      - {if: host.program is same, healthy: 'Services are running the currently installed versions of their binaries'}
    otherwise: {unknown: 'No data on pending service restarts'}

  host.stuck-processes:
    component: host
    title: Processes in D state
    outcomes:
      - if: host.stuck-processes at least 20
        degraded: '{host.stuck-processes} processes are blocked on a disk or an unresponsive server and cannot be killed'
      - {if: host.stuck-processes exists, healthy: 'Processes in D state: {host.stuck-processes}'}
    otherwise: {unknown: 'No data on processes in D state'}

  host.zombies:
    component: host
    title: Zombie processes
    outcomes:
      - if: host.zombies at least 300
        degraded: '{host.zombies} zombie processes: a container is not reaping its children, and PIDs will run out'
      - {if: host.zombies exists, healthy: 'Zombie processes: {host.zombies}'}
    otherwise: {unknown: 'No data on zombie processes'}

  runtime.shims:
    component: runtime
    title: Orphaned shim processes
    outcomes:
      - if: runtime.shims-left-over at least 1
        degraded: >-
          {runtime.shims-left-over} orphaned shims: their containers hold ports and memory but are not tracked by containerd
      - {if: runtime.shims-left-over is 0, healthy: 'No orphaned shim processes'}
      - {if: host.zombies exists, healthy: 'No containerd on this node'}
    otherwise: {unknown: 'No data on orphaned shim processes'}

facts:
  host.descriptors-percent:
    type: int
    from: [host.processes]
    pattern: ^descriptors (?P<subject>\S+) (?P<value>\d+)$
  host.program: {type: text, from: [host.processes], pattern: '^program (?P<subject>\S+) (?P<value>\S+)$'}
  host.stuck-processes: {type: int, from: [host.processes], pattern: '^stuck (?P<value>\d+)$'}
  host.zombies: {type: int, from: [host.processes], pattern: '^zombies (?P<value>\d+)$'}
  runtime.shims-left-over: {type: int, from: [host.processes], pattern: '^shims \d+ left-over (?P<value>\d+)$'}

probes:
  host.processes:
    component: host
    suggest: false
    writer: root
    title: 'Kubernetes processes: binaries and open files'
    ask: ps -eo pid,ppid,etime,args | grep -E 'kube|containerd|etcd'
    run: !file processes.sh
    kilobytes: 16
    privilege: root
