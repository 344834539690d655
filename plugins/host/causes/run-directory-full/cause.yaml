cause: run-directory-full
component: host
title: /run is full
sentence: '/run on {node} is full: new pods cannot start'
object: {mount: /run, actual: full}
messages:
  - '/run/containerd/...: no space left on device'
why: >-
  /run holds systemd's pod units and the runtime's container state. Existing pods keep running, but new ones fail with
  unit and sandbox errors. The disk still has free space because /run is in memory.
impact: New pods are stuck in ContainerCreating. Existing pods keep running.
diagnosis: The /run file system is at least 99% full.
proof: host.run-used-percent at least 99
supports:
  - strong: seen host.log.run-full
prior: 0.1
decidedBy: [host.disks]
steps:
  - text: Find and remove what is filling /run.
    command: du -xah /run | sort -h | tail
sources: ['https://www.freedesktop.org/software/systemd/man/latest/file-hierarchy.html']

checks:
  host.run-space:
    component: host
    title: Space in /run
    outcomes:
      - {if: host.run-used-percent at least 99, failed: /run is full}
      - {if: host.run-used-percent at least 90, degraded: '/run is {host.run-used-percent}% full'}
      - {if: host.run-used-percent exists, healthy: '/run is {host.run-used-percent}% full'}
    otherwise: {unknown: 'No data on free space in /run'}

facts:
  host.run-used-percent:
    type: int
    from: [host.disks]
    pattern: '^(?:(?:inodes )?/run: )?\S+ +\d\S* +\d\S* +\d\S* +(?P<value>\d+)% +/run$'

signatures:
  host.log.run-full:
    component: host
    title: No space left in /run
    pattern: '[ "]/(?:var/)?run/\S+: no space left on device'
