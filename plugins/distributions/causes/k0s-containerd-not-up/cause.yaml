cause: k0s-containerd-not-up
component: runtime
title: k0s containerd fails to start
sentence: The k0s kubelet on {node} repeatedly fails to connect to the containerd socket
object: {file: '{path.runtime-socket}', actual: unreachable}
messages:
  - 'dial unix /run/k0s/containerd.sock: connect: no such file or directory'
why: >-
  k0s runs containerd and the kubelet as child processes and stays active even if they fail. After a hard reboot, containerd may spend minutes
  cleaning up old shims before opening its socket. It may also crash on every start, logging the reason to the k0s journal.
impact: The node is NotReady and starts no pods, although the k0s service is active.
diagnosis: The log repeatedly shows "no such file" or "connection refused" for the k0s containerd.sock.
# Every start may print it once or twice.
excludedBy:
  any:
    - runtime.answer is ok
    - seen runtime.log.k0s-dropin within 10 minutes
supports:
  - {if: seen runtime.log.k0s-no-socket 3 times within 3 minutes, weight: 4}
  - hint: seen runtime.log.k0s-no-socket within 3 minutes
prior: 0.3
decidedBy: [kubelet.journal, runtime.answer]
steps:
  - text: Check the containerd log. If containerd is still cleaning up old shims, wait.
    command: journalctl -u {unit.kubelet} -b --no-pager | grep component=containerd | tail -n 30
  - text: 'If containerd logs a configuration error, fix /etc/k0s/containerd.toml or its drop-in in /etc/k0s/containerd.d. Then restart k0s.'
    command: systemctl restart {unit.kubelet}
    risk: Running pods are not affected.
sources:
  - https://github.com/k0sproject/k0s/issues/523
  - https://docs.k0sproject.io/stable/runtime/

signatures:
  # Log line from thread 523, which uses the pre-0.9 socket path.
  runtime.log.k0s-no-socket:
    component: runtime
    title: k0s kubelet cannot connect to the containerd socket
    in: ['*']
    pattern: 'dial unix (?:/run/k0s|/var/lib/k0s/run)/containerd\.sock: connect: (?:no such file|connection refused)'
