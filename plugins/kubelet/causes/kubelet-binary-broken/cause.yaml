cause: kubelet-binary-broken
component: kubelet
title: kubelet binary cannot be executed (203/EXEC)
sentence: >-
  systemd on {node} cannot run the kubelet binary: it is missing, not executable, or built for another architecture
object:
  - {program: '{seen.program}'}
  - {program: '{path.kubelet-program}'}
messages:
  - 'kubelet.service: Main process exited, code=exited, status=203/EXEC'
  - 'Failed at step EXEC spawning /usr/bin/kubelet'
  - 'Failed to locate executable /usr/bin/kubelet'
why: The unit fails with 203/EXEC before the kubelet runs, so the kubelet log is empty.
impact: The kubelet never starts. The node is NotReady, and its pods are not started or restarted.
diagnosis: The kubelet unit has failed or keeps restarting with exit status 203/EXEC.
proof:
  all: [kubelet.exit-status is 203, 'kubelet.unit-active in [activating, failed] or kubelet.unit-sub is auto-restart']
excludedBy: kubelet.healthz is ok
supports:
  - strong: seen kubelet.log.not-run
contradicts:
  - strong: kubelet.healthz is ok
prior: 0.25
decidedBy: [kubelet.unit, kubelet.journal]
steps:
  - text: Check the ExecStart path and the binary's permissions and type.
    command: systemctl cat {unit.kubelet} | grep ExecStart; ls -l /usr/bin/kubelet; file /usr/bin/kubelet
  - text: Reinstall the kubelet, using the same version as the cluster.
    command: apt-get install --reinstall kubelet
    risk: If the package is not held, specify the version to avoid an unintended upgrade.
sources: [https://www.freedesktop.org/software/systemd/man/latest/systemd.exec.html#Process%20Exit%20Codes]

facts:
  kubelet.exit-status: {type: int, from: [kubelet.unit, kubelet.status]}

signatures:
  kubelet.log.not-run:
    component: kubelet
    title: systemd cannot execute the kubelet binary
    in: [kubelet.journal*]
    pattern: 'kubelet\.service: Failed (?:at step EXEC spawning|to locate executable) (?P<program>[^\s:]+): (?P<why>[^\n]+)'
