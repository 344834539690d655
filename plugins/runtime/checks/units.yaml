checks:
  runtime.docker-cri:
    component: runtime
    title: Docker has an adapter to the CRI
    outcomes:
      - if:
          all:
            - runtime.name is docker
            - kubelet.version-minor at least 24
            - runtime.program exists
            - not runtime.program is cri-dockerd
            - not runtime.program is containerd
        failed: >-
          Docker is the only runtime, and cri-dockerd is not installed: kubelet 1.24 and later cannot use Docker
          itself
      - {if: runtime.program exists, healthy: 'It has, or Docker is not needed'}
    otherwise: {unknown: Not known}

  runtime.enabled:
    component: runtime
    title: The runtime starts at boot
    outcomes:
      - {if: runtime.unit-enabled is masked, failed: '{runtime.name} is masked: nobody can start it'}
      - if: runtime.unit-enabled is disabled and runtime.unit-active is active
        degraded: '{runtime.name} runs, but is not enabled: after a reboot the node stays down'
      - {if: runtime.unit-enabled exists, healthy: '{runtime.unit-enabled}'}
    otherwise: {unknown: Not known}

  runtime.running:
    component: runtime
    title: The container runtime is running
    alibi: true
    state: true
    outcomes:
      - if:
          all:
            - runtime.name is containerd
            - runtime.unit-active is active
            - every runtime.unit-sub is not auto-restart
            - runtime.answer is ok
            - runtime.started at most now-20s
        healthy: '{runtime.name} is running and answers'
      - if: {any: [runtime.unit-sub is auto-restart, runtime.restarts at least 3 and runtime.started at least now-2m]}
        failed: '{runtime.name} on {node} fails to start again and again'
      - if: runtime.unit-active in [inactive, failed, deactivating]
        failed: '{runtime.name} on {node} is {runtime.unit-active}'
      - {if: runtime.unit-active is active, healthy: '{runtime.name} is running'}
      - {if: runtime.name does not exist, failed: 'No container runtime is installed on {node}'}
    otherwise: {unknown: The state of the runtime is not clear}

  runtime.single:
    component: runtime
    title: One runtime runs
    outcomes:
      - if:
          all:
            - runtime.service-active[crio*] is active
            - runtime.service-active[containerd*] is active or runtime.service-active[docker*] is active
        degraded: 'CRI-O runs beside {subject}: pods of the one are unknown to the other, kubeadm asks which to use'
      - {if: runtime.service-active exists, healthy: 'One, or Docker on top of containerd'}
    otherwise: {unknown: Not known}

  runtime.socket-there:
    component: runtime
    title: A runtime that runs has its socket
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
        failed: '{runtime.name} runs, but its socket is not where the kubelet looks for it'
      - {if: runtime.program exists, healthy: It has}
    otherwise: {unknown: Not known}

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
    ask: systemctl status containerd --no-pager -l
    run: !file units.sh
    anyOf: [systemctl]
    syntax: ini
    kilobytes: 32
    recognise: ^Id=(containerd|crio|docker|cri-docker)\.service
