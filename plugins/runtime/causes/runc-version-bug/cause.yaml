cause: runc-version-bug
component: runtime
title: Known bug in this runc version
sentence: runc on {node} has a bug that is fixed in a later version
object: {program: runc, actual: '{runtime.runc-version}'}
messages:
  - 'open sysctl net.ipv4.ip_unprivileged_port_start file: reopen fd ... permission denied'
  - 'mount destination ... not absolute'
why: >-
  runc creates every container. Some versions hang, reject configurations that others accept, or conflict with the security profile of the container
  that hosts the node. This usually looks like a failure in another component.
impact: >-
  Depending on the bug, containers fail to start, lose terminal access, or hang at startup and make the node NotReady.
diagnosis: >-
  The runc version and a logged error match a known bug: PLEG errors on 1.0.0-rc93, "not absolute" on rc94 or rc95,
  /dev/pts errors on 1.1.3, or "reopen fd" inside LXC.
proof: check runtime.runc-known-bad is failed
supports:
  - strong: seen runtime.log.runc-reopen
  - strong: seen runtime.log.runc-not-absolute
  - moderate: seen runtime.log.runc-devpts
prior: 0.25
decidedBy: [runtime.version, runtime.journal]
steps:
  - text: Check the runc version and look up its known bugs in the runc changelog.
    command: runc --version; containerd --version
  - text: Install an unaffected runc version and restart the runtime.
    command: apt-get install --only-upgrade containerd.io runc; systemctl restart {unit.runtime}
    risk: Existing containers keep running.
  - text: 'For "reopen fd" errors, upgrade LXC, Incus or Proxmox on the host: its AppArmor profile blocks newer runc.'
sources:
  - https://github.com/opencontainers/runc/blob/main/CHANGELOG.md
  - https://github.com/containerd/containerd/issues/5280
  - https://github.com/containerd/containerd/issues/5547
  - https://github.com/opencontainers/runc/security/advisories/GHSA-cgrx-mc8f-2prm

signatures:
  runtime.log.runc-reopen:
    component: runtime
    title: runc is not permitted to set a sysctl in the new container
    in: ['*']
    pattern: 'open sysctl \S+ file: (?:reopen fd \d+|unsafe procfs)[^\n]*(?:permission denied|detected)'

  runtime.log.runc-not-absolute:
    component: runtime
    title: runc rejects a relative mount destination
    in: ['*']
    pattern: 'mount destination \S+ not absolute'

  runtime.log.runc-devpts:
    component: runtime
    title: Containers lost terminal access
    in: ['*']
    pattern: 'open /dev/pts/\d+: operation not permitted'
