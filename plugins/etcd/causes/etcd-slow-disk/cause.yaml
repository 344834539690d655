cause: etcd-slow-disk
component: etcd
title: Slow etcd disk (high fsync latency)
sentence: The etcd disk on {node} is too slow for the write load
object:
  - {if: etcd.fsync-now-ms above 120, file: '{path.etcd-data}', actual: 'fsync {etcd.fsync-now-ms} ms'}
  - {if: etcd.fsync-p99-ms above 120, file: '{path.etcd-data}', actual: 'fsync p99 {etcd.fsync-p99-ms} ms'}
  - {file: '{path.etcd-data}'}
messages:
  - 'apply request took too long'
  - 'etcdserver: request timed out'
  - 'leader failed to send out heartbeat on time'
  - 'etcdserver: leader changed'
why: >-
  A leader with a slow disk misses heartbeats, causing leader elections, request timeouts, and control plane restarts.
impact: API requests are slow or time out, the etcd leader changes often, and control plane pods restart.
diagnosis: >-
  WAL fsync stalls under high I/O pressure, or takes over 120 ms with repeated slow disk warnings. CPU contention does
  not explain the latency.
proof:
  any:
    - etcd.fsync-stuck exists and host.pressure-io at least 40
    - all:
        - etcd.fsync-p99-ms above 120 or etcd.fsync-now-ms above 120
        - not etcd.fsync-now-ms below 20
        - seen etcd.log.slow-disk 5 times within 5 minutes
        - any:
            - host.pressure-io at least 40
            - host.pressure-io at least 10 and host.pressure-cpu below 60
            - host.pressure-cpu below 40 and host.pressure-cpu-lately below 40
            - host.pressure-cpu does not exist and host.load-per-cpu below 2
excludedBy:
  any:
    - host.pressure-cpu at least 40 and host.pressure-io below 10
    - host.pressure-cpu at least 60 and host.pressure-io below 40
supports:
  - hint: seen apiserver.log.crawling
  - hint: seen etcd.log.slow-seconds
  - moderate: seen etcd.log.sync-of-seconds 2 times within 10 minutes
  - moderate: seen etcd.log.sync-of-seconds within 1 minutes and seen etcd.log.ends-without-lease within 1 minutes
  - hint: seen etcd.log.slow-seconds and seen etcd.log.says-slow-disk 2 times
  - moderate: seen etcd.log.slow-disk 3 times within 10 minutes
  - moderate: etcd.fsync-p99-ms above 120
  - moderate: etcd.fsync-now-ms above 120
  - moderate: etcd.fsync-stuck exists
  - hint: host.pressure-io above 40
  - hint: runtime.churning-pod-count at least 3
  - moderate: seen etcd.log.says-slow-disk
  - moderate: seen etcd.log.says-slow-disk within 1 minutes
  - moderate: etcd.fsync-slow-count above 100
  - hint: seen etcd.log.says-slow-disk and (seen etcd.log.election or seen etcd.log.no-leader)
prior: 0.25
decidedBy: [etcd.writes, etcd.health, etcd.log, host.memory]
steps:
  - text: Check for other I/O load on the disk.
    command: iostat -x 2 5; cat /proc/pressure/io
  - text: 'Measure fdatasync latency with fio: the 99th percentile should be below 10 ms.'
    command: fio --name=etcd --directory={path.etcd-data} --rw=write --ioengine=sync --fdatasync=1 --size=22m --bs=2300; rm -f {path.etcd-data}/etcd.0.0
    risk: Adds a few seconds of load to an already slow disk
  - text: 'Move etcd to a dedicated SSD: stop etcd, copy its data to the SSD, mount the SSD at the data directory path, and start etcd.'
    command: mv {path.manifests}/etcd.yaml /root/ && while pidof etcd; do sleep 1; done; mount {your.new_disk} /mnt && cp -a {path.etcd-data}/. /mnt/ && umount /mnt && mount {your.new_disk} {path.etcd-data} && chmod 700 {path.etcd-data} && mv /root/etcd.yaml {path.manifests}/
    risk: 'The API is down during the move; to roll back, unmount the new disk: the old data is under the mount point'
  - text: Add the new etcd disk to /etc/fstab.
    command: findmnt --verify
sources: [https://etcd.io/docs/v3.5/op-guide/hardware/, https://etcd.io/docs/v3.5/faq/]

checks:
  host.pressure:
    component: host
    title: I/O pressure
    outcomes:
      - {if: host.pressure-io above 40, degraded: 'Processes stall on I/O {host.pressure-io}% of the time'}
    otherwise:
      healthy: I/O pressure is {host.pressure-io}%, CPU pressure is {host.pressure-cpu}%

facts:
  host.pressure-cpu-lately:
    type: real
    from: [host.memory]
    pattern: ^some avg10=[\d.]+ avg60=[\d.]+ avg300=(?P<value>[\d.]+)
    section: /proc/pressure/cpu

signatures:
  etcd.log.slow-seconds:
    component: etcd
    health: degraded
    title: etcd request took a second or more
    pattern: took too long \((?:[1-9]\d*(?:\.\d+)?s|\d+m\S*)\) to execute|took too long[^\n]{0,40}"took":"(?:[1-9]\d*(?:\.\d+)?s|\d+m\S*)"

  etcd.log.sync-of-seconds:
    component: etcd
    health: degraded
    title: etcd fsync took longer than the election timeout
    pattern: '(?:slow fdatasync","took":"|sync duration of )(?:(?:[3-9]|\d\d)(?:\.\d+)?s|\d+m\d)'

  etcd.log.ends-without-lease:
    component: etcd
    title: k3s or RKE2 exited after losing its leader lease
    pattern: '\b(?:k3s|rke2)\[\d+\]: [^\n]*leaderelection lost'
