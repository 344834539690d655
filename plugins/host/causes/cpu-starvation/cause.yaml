cause: cpu-starvation
component: host
title: Node CPU is saturated
sentence: Processes on {node} wait for CPU {host.pressure-cpu}% of the time, and for disk I/O only {host.pressure-io}%
object: {resource: CPU, actual: 'PSI {host.pressure-cpu}%'}
messages:
  - 'leader failed to send out heartbeat on time'
  - 'apply request took too long'
why: >-
  etcd measures write latency in wall-clock time. Under CPU starvation, every write, heartbeat, and request looks slow,
  so etcd warns about the disk even though the kernel shows no I/O pressure. Probes time out, leases are lost, and
  control plane pods restart.
impact: The API and etcd are slow. Probes time out, leases are lost, and control plane pods restart.
diagnosis: >-
  I/O pressure (PSI) is below 10%, while CPU pressure is at least 60% (or 40% if etcd repeatedly warns about latency).
excludedBy:
  any: [host.pressure-cpu below 40, host.pressure-cpu-now below 25, host.pressure-cpu does not exist]
supports:
  - moderate: host.pressure-cpu at least 60 and host.pressure-io below 10
  - moderate:
      all:
        - host.pressure-cpu at least 40
        - host.pressure-io below 10
        - seen etcd.log.slow-disk 5 times within 10 minutes
  - hint: seen apiserver.log.crawling
  - hint: host.load-per-cpu above 8
contradicts:
  - strong: host.pressure-io at least 40
prior: 0.05
explains: [etcd.disk]
decidedBy: [host.memory, host.storage]
steps:
  - text: Find the top CPU consumers.
    command: ps -eo pid,pcpu,comm --sort=-pcpu | head -n 15; cat /proc/pressure/cpu /proc/pressure/io
  - text: 'On a VM, check CPU steal (st column): more than a few percent means the hypervisor is overcommitted.'
    command: vmstat 1 5
  - text: Move workloads off the node or add CPUs; the control plane alone needs at least two.
sources:
  - https://docs.kernel.org/accounting/psi.html
  - https://etcd.io/docs/v3.5/tuning/
  - https://etcd.io/docs/v3.5/op-guide/hardware/

checks:
  apiserver.latency:
    component: apiserver
    title: API server latency
    outcomes:
      - {if: apiserver.livez-seconds above 2, degraded: 'API server health check is slow: {apiserver.livez-seconds} s'}
      - {if: apiserver.livez-seconds exists, healthy: 'API server health check takes {apiserver.livez-seconds} s'}
    otherwise: {unknown: 'No response from the API server'}

  etcd.commit:
    component: etcd
    title: etcd backend commit latency
    outcomes:
      - if:
          all:
            - etcd.commit-p99-ms above 500
            - any:
                - host.pressure-cpu at least 40 and host.pressure-io below 10
                - host.pressure-cpu at least 60 and host.pressure-io below 40
        unknown: >-
          Write latency looks high, but the measurement is unreliable: CPU pressure is high ({host.pressure-cpu}%) and I/O pressure is low
      - if: etcd.commit-p99-ms above 500
        degraded: 'p99 commit latency is {etcd.commit-p99-ms} ms or more: the disk is too slow'
      - {if: etcd.commit-p99-ms exists, healthy: 'p99 commit latency is at most {etcd.commit-p99-ms} ms'}
    otherwise: {unknown: 'Too few commits to measure latency'}

  etcd.disk:
    component: etcd
    title: Disk fsync latency
    outcomes:
      - if:
          all:
            - etcd.fsync-p99-ms above 120 or etcd.fsync-p999-ms above 120 or etcd.fsync-now-ms above 120
            - any:
                - host.pressure-cpu at least 40 and host.pressure-io below 10
                - host.pressure-cpu at least 60 and host.pressure-io below 40
        unknown: >-
          Write latency looks high, but the measurement is unreliable: CPU pressure is high ({host.pressure-cpu}%) and I/O pressure is low
      - if: etcd.fsync-p99-ms above 120 and seen etcd.log.slow-disk 5 times within 10 minutes
        degraded: p99 fsync latency is {etcd.fsync-p99-ms} ms or more
      - if: etcd.fsync-stuck exists and host.pressure-io at least 40
        failed: 'No disk write completed in 1.5 s; pending writes: {etcd.fsync-stuck}'
      - if: etcd.fsync-now-ms above 120 and seen etcd.log.slow-disk 3 times within 10 minutes
        degraded: 'Current fsync latency is {etcd.fsync-now-ms} ms: above the heartbeat interval'
      - if: etcd.fsync-p999-ms above 120 and etcd.fsync-slow-count above 100
        degraded: 'p99.9 fsync latency is {etcd.fsync-p999-ms} ms or more: above the heartbeat interval'
      - {if: etcd.fsync-p99-ms exists, healthy: 'p99 fsync latency is at most {etcd.fsync-p99-ms} ms'}
    otherwise: {unknown: 'fsync latency is unknown'}

  etcd.elections:
    component: etcd
    title: etcd leader changes
    outcomes:
      - if: seen etcd.log.leader-lost 3 times within 60 minutes
        degraded: 'Frequent leader elections in the last hour: the network or a disk is too slow'
    otherwise: {healthy: 'No frequent leader elections in the last hour'}

  etcd.slow-requests:
    component: etcd
    title: Slow etcd requests
    outcomes:
      - if: seen etcd.log.took-too-long 20 times within 10 minutes
        degraded: etcd repeatedly logs "took too long"
    otherwise: {healthy: Few or no slow requests in the etcd log}

  host.cpu-pressure:
    component: host
    title: CPU pressure
    outcomes:
      - if: host.pressure-cpu above 90
        degraded: Processes wait for CPU {host.pressure-cpu}% of the time
      - {if: host.pressure-cpu exists, healthy: 'CPU pressure is {host.pressure-cpu}%'}
    otherwise: {unknown: 'No data on CPU pressure'}

  host.load:
    component: host
    title: Load average
    outcomes:
      - if: host.load-per-cpu above 8 and host.pressure-cpu below 40 and host.pressure-io below 10
        healthy: >-
          A few minutes ago, load average was {host.load-per-cpu} per CPU; processes now spend little time waiting for
          resources
      - if: host.load-per-cpu above 8
        degraded: 'Load average is {host.load-per-cpu} per CPU (CPU or I/O wait): probes and leases time out'
      - {if: host.load-per-cpu exists, healthy: 'Load average is {host.load-per-cpu} per CPU'}
    otherwise: {unknown: 'No data on load average'}

facts:
  apiserver.livez-seconds:
    type: real
    from: [apiserver.health]
    pattern: ^# http 200 in (?P<value>[\d.]+) s
    section: livez
  etcd.commit-p99-ms: {type: real, from: [etcd.health]}
  etcd.fsync-p999-ms: {type: real, from: [etcd.health]}
  host.pressure-cpu-now:
    type: real
    from: [host.memory]
    pattern: ^some avg10=(?P<value>[\d.]+)
    section: /proc/pressure/cpu

signatures:
  etcd.log.leader-lost:
    component: etcd
    health: degraded
    title: etcd lost its leader
    in: [etcd.log]
    pattern: 'raft\.node: \S+ (?:lost leader|changed leader from)'

  etcd.log.took-too-long:
    component: etcd
    health: degraded
    title: etcd requests are slow
    in: [etcd.log]
    pattern: (?:apply request|read-only range request|apply entries|waiting for ReadIndex response)[^\n]*took too long|took too long \(
