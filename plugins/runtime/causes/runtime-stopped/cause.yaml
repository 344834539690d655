cause: runtime-stopped
component: runtime
title: Container runtime is stopped
sentence: '{runtime.name} on {node} is not running: {runtime.unit-active}'
object:
  - {unit: '{runtime.name}', actual: not running, expected: running}
  - {unit: '{unit.runtime}', actual: not running}
messages:
  - 'dial unix /run/containerd/containerd.sock: connect: no such file or directory'
  - 'container runtime is down'
  - '[ERROR CRI]: container runtime is not running'
  - 'containerd.sock: connect: connection refused'
why: >-
  Without the runtime, the kubelet cannot start or monitor containers. Existing containers keep running for now, but the
  node becomes NotReady.
impact: The node becomes NotReady and no pods can start. Existing containers keep running unmanaged.
diagnosis: The runtime's systemd unit exists (loaded or masked) and is inactive or deactivating.
proof:
  all:
    - runtime.unit-active in [inactive, deactivating]
    - runtime.unit-load in [loaded, masked]
    - runtime.unit-result in [success, signal, exit-code, timeout, oom-kill]
excludedBy:
  any:
    - all:
        - seen runtime.log.config-invalid within 30 minutes
        - not (runtime.unit-active is inactive and runtime.unit-result is success)
    - runtime.unit-active is active
supports:
  - moderate: seen runtime.log.socket-broken-off within 10 minutes
  - moderate: seen kubelet.log.runtime-socket
  - moderate: seen runtime.log.not-running
  - hint: seen runtime.log.socket-dead
  - hint: seen runtime.log.runtime-down
  - moderate: seen runtime.log.stopped
  - strong: runtime.unit-active in [inactive, deactivating]
  - hint: seen kubelet.log.pleg
contradicts:
  - strong: runtime.unit-active is active
  - strong: seen kubelet.log.dockershim-socket
prior: 0.25
decidedBy: [runtime.units, runtime.journal]
repair: {if: 'runtime.name in [containerd, crio, docker, cri-docker]', unit: '{runtime.name}', to: running}
steps:
  - text: Check the journal for what stopped the runtime and why.
    command: journalctl -u containerd -u crio -u docker -n 50 --no-pager
  - text: Start the container runtime and enable it at boot.
    command: systemctl unmask {runtime.name} && systemctl enable --now {runtime.name}
    risk: Starts the service and the pods assigned to the node.
  - text: Verify that the runtime responds.
    command: crictl info -q
sources: [https://kubernetes.io/docs/setup/production-environment/container-runtimes/]

facts:
  runtime.unit-load: {type: text, from: [runtime.units, runtime.status]}

signatures:
  runtime.log.runtime-down:
    component: runtime
    title: kubelet reports that the runtime is down
    in: [kubelet.journal*]
    pattern: container runtime is down|[Cc]ontainer ?[Rr]untime ?(?:network )?not ready[^\n]*RuntimeReady=false|PLEG is not healthy[^\n]*container runtime

  runtime.log.socket-broken-off:
    component: runtime
    title: Runtime closed the socket connection
    in: [kubelet.journal*, runtime.journal]
    pattern: '(?:read unix @?->\S*(?:containerd|crio|docker|cri-dockerd)\.sock: (?:read: connection reset by peer|EOF)|error reading from server: (?:EOF|read unix \S*(?:containerd|crio|docker)\.sock))'

  runtime.log.stopped:
    component: runtime
    health: degraded
    title: Runtime was stopped
    in: [runtime.journal]
    pattern: 'systemd\[1\]: Stopped (?:containerd|Container Runtime|CRI-O|Docker)|systemd\[1\]: (?:containerd|crio|docker)\.service: (?:Succeeded|Deactivated successfully)|systemd\[1\]: Stopped (?:containerd|crio|docker)\.service'
