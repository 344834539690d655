checks:
  runtime.docker-cri:
    component: runtime
    title: Docker CRI adapter
    outcomes:
      - if:
          all:
            - runtime.name is docker
            - kubelet.version-minor at least 24
            - runtime.program exists
            - not runtime.program is cri-dockerd
            - not runtime.program is containerd
        failed: >-
          Docker is the only runtime and cri-dockerd is not installed: kubelet 1.24 and later cannot use Docker directly
      - {if: runtime.program exists, healthy: 'cri-dockerd is installed or not needed'}
    otherwise: {unknown: 'No data on the Docker CRI adapter'}

  runtime.enabled:
    component: runtime
    title: Runtime autostart
    outcomes:
      - {if: runtime.unit-enabled is masked, failed: '{runtime.name} is masked and cannot be started'}
      - if: runtime.unit-enabled is disabled and runtime.unit-active is active
        degraded: '{runtime.name} is running but not enabled at boot: the node will stay down after a reboot'
      - {if: runtime.unit-enabled exists, healthy: 'The runtime unit is {runtime.unit-enabled}'}
    otherwise: {unknown: 'No data on whether the runtime starts at boot'}

  runtime.running:
    component: runtime
    title: Runtime service state
    showsHealth: true
    state: true
    outcomes:
      - if:
          all:
            - runtime.name is containerd
            - runtime.unit-active is active
            - every runtime.unit-sub is not auto-restart
            - runtime.answer is ok
            - runtime.started at most now-20s
        healthy: '{runtime.name} is running and responding'
      - if: {any: [runtime.unit-sub is auto-restart, runtime.restarts at least 3 and runtime.started at least now-2m]}
        failed: '{runtime.name} on {node} repeatedly fails to start'
      - if: runtime.unit-active in [inactive, failed, deactivating]
        failed: '{runtime.name} on {node} is {runtime.unit-active}'
      - {if: runtime.unit-active is active, healthy: '{runtime.name} is running'}
      - {if: runtime.name does not exist, failed: 'No container runtime is installed on {node}'}
    otherwise: {unknown: 'Runtime state is unknown'}

  runtime.single:
    component: runtime
    title: Active runtimes
    outcomes:
      - if:
          all:
            - runtime.service-active[crio*] is active
            - runtime.service-active[containerd*] is active or runtime.service-active[docker*] is active
        degraded: >-
          CRI-O is running alongside {subject}: neither sees the other's pods, and kubeadm requires you to choose one
      - {if: runtime.service-active exists, healthy: 'Only one runtime is in use, or Docker runs on top of containerd'}
    otherwise: {unknown: 'No data on active runtimes'}

  runtime.socket-there:
    component: runtime
    title: Runtime socket path
    outcomes:
      - if:
          any:
            - all:
                - runtime.name is containerd
                - runtime.unit-active is active
                - runtime.program exists
                - not runtime.socket[/run/containerd/containerd.sock] exists
            - all:
                - runtime.name is crio
                - runtime.unit-active is active
                - runtime.program exists
                - not runtime.socket[/var/run/crio/crio.sock] exists
        failed: '{runtime.name} is running, but its socket is not at the path the kubelet expects'
      - {if: runtime.program exists, healthy: 'No runtime socket path mismatch detected'}
    otherwise: {unknown: 'No data on the runtime socket path'}

facts:
  runtime.exit-status: {type: int, from: [runtime.units, runtime.status]}
  runtime.installed: {type: list, from: [runtime.units, runtime.status]}
  runtime.name: {type: text, from: [runtime.units, runtime.status], title: Container runtime}
  runtime.restarts: {type: int, from: [runtime.units]}
  runtime.service-active: {type: text, from: [runtime.units, runtime.status]}
  runtime.started: {type: moment, from: [runtime.units]}
  runtime.unit-active: {type: text, from: [runtime.units, runtime.status]}
  runtime.unit-enabled: {type: text, from: [runtime.units, runtime.status]}
  runtime.unit-result: {type: text, from: [runtime.units, runtime.status]}
  runtime.unit-sub: {type: text, from: [runtime.units, runtime.status]}

probes:
  runtime.units:
    component: runtime
    writer: root
    title: Container runtime services
    lane: triage
    ask: systemctl status containerd --no-pager -l
    run: !file units.sh
    anyOf: [systemctl]
    syntax: ini
    kilobytes: 32
    recognize: ^Id=(containerd|crio|docker|cri-docker)\.service
