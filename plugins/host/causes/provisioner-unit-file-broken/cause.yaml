cause: provisioner-unit-file-broken
component: host
title: Invalid systemd unit file
sentence: systemd on {node} rejects a unit file
object: {resource: systemd unit, actual: invalid}
messages:
  - 'Unit kubelet.service has a bad unit file setting'
  - 'Unit ... is not loaded properly'
  - 'Assignment outside of section'
why: >-
  An installer or manual edit left a unit or drop-in that systemd cannot parse: a line outside a section, an unclosed
  quote, or a binary without a path. The service never starts, so it has no log.
impact: The service does not start. If it is the kubelet or the runtime, the node is NotReady.
diagnosis: systemd reports a unit error such as "bad unit file setting" or a missing ExecStart=.
supports:
  - strong: seen host.log.unit-broken
prior: 0.3
decidedBy: [kubelet.unit-files, host.units]
steps:
  - text: Find the invalid line with systemd-analyze verify.
    command: systemd-analyze verify kubelet.service containerd.service
  - text: Fix the unit (systemctl edit --full) or drop-in, then reload systemd.
    command: systemctl daemon-reload && systemctl restart {unit.kubelet}
    risk: The kubelet restarts; running pods are not affected.
sources:
  - https://www.freedesktop.org/software/systemd/man/latest/systemd.unit.html
  - https://www.freedesktop.org/software/systemd/man/latest/systemd-analyze.html

signatures:
  host.log.unit-broken:
    component: host
    title: systemd rejected a unit file
    in: ['*']
    pattern:
      - '[\w@.-]+\.(?:service|socket|mount):? (?:has a bad unit file setting|[^\n]{0,40}(?:Service has no ExecStart=|lacks both ExecStart=|Service has more than one ExecStart=)|is not loaded properly)'
      - 'Unit [\w@.-]+\.\w+ (?:is not loaded properly|has a bad unit file setting)'
      - '/[\w@.-]+\.(?:service|conf):\d+: (?:Assignment outside of section|Missing \x27=\x27|Executable path is not absolute|Neither a valid executable name|Unbalanced quoting|Failed to parse|Invalid escape|Unknown section)'
      - 'Unbalanced quoting, ignoring'
