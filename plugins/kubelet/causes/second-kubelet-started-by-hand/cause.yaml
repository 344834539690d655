cause: second-kubelet-started-by-hand
component: kubelet
title: Errors come from a second, manually started kubelet
sentence: A second kubelet was started manually on {node}; its errors are unrelated to the kubelet service
object: {program: kubelet}
messages:
  - 'listen tcp 0.0.0.0:10250: bind: address already in use'
  - 'Standalone mode, no API client'
  - 'No api server defined - no events will be sent to API server'
why: >-
  A kubelet started from a shell has none of the service's settings. It uses defaults (no API server, cgroupfs), finds
  its ports in use and prints errors that the service does not have.
impact: >-
  The manually started kubelet prints misleading errors. The kubelet service may be healthy or failing for another
  reason.
diagnosis: >-
  The output shows a kubelet started from a shell, or running in standalone mode with a port conflict or cgroup driver
  mismatch.
supports:
  - moderate: seen kubelet.log.standalone
  - strong: {all: [seen kubelet.log.standalone, seen kubelet.log.docker-cgroup-mismatch or seen kubelet.log.port-taken]}
  - strong: seen kubelet.log.typed-by-hand
  - moderate: seen kubelet.log.port-taken
  - hint: seen kubelet.log.raw-mismatch
  - moderate: seen kubelet.log.typed-by-hand and seen kubelet.log.docker-cgroup-mismatch
  - strong: kubelet.process-count at least 2 and seen kubelet.log.port-taken
prior: 0.1
decidedBy: [kubelet.process, kubelet.journal, kubelet.unit]
steps:
  - text: Stop the second kubelet (Ctrl-C in its terminal) and check the service log.
    command: journalctl -u {unit.kubelet} -n 100 --no-pager
  - text: Check the kubelet service status.
    command: systemctl status {unit.kubelet} --no-pager; curl -s http://127.0.0.1:10248/healthz
sources: [https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/]

checks:
  kubelet.single:
    component: kubelet
    title: kubelet process count
    outcomes:
      - if: kubelet.process-count at least 2 and seen kubelet.log.port-taken
        degraded: '{kubelet.process-count} kubelet processes conflict on port {seen.port}'
      - {if: kubelet.process-count at most 1, healthy: No duplicate kubelet process is running}
    otherwise: {unknown: 'The kubelet process count is unknown'}

facts:
  kubelet.process-count: {type: int, from: [kubelet.process]}

signatures:
  kubelet.log.port-taken:
    component: kubelet
    title: The port is in use by another kubelet
    in: [kubelet.journal*]
    pattern: 'listen tcp[46]? \S*:(?P<port>10250|10248|10255): bind: address already in use|Port-10250\]: Port 10250 is in use'

  kubelet.log.raw-mismatch:
    component: kubelet
    title: A cgroup driver mismatch is reported outside the kubelet service log
    in: [kubelet.journal*]
    pattern: '^[IWEF]\d{4} \d\d:\d\d:\d\d[^\n]*misconfiguration: kubelet cgroup driver|^(?:Error: |error: )?failed to run [Kk]ubelet: misconfiguration: kubelet cgroup driver'
