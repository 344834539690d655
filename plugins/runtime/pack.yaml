components:
  runtime:
    name: Container runtime
    impact: {order: 30, text: 'No container can start or stop on {node}.'}
    layer: 20
    log: runtime.journal
    runningIf: runtime.answer is ok
    uses: [cni, network, kubelet]
    startedFact: runtime.started
    startedSeen: runtime.log.started
    looping:
      any: [runtime.unit-sub is auto-restart, runtime.restarts at least 3 and runtime.started at least now-2m]
    needs:
      - {component: host, why: 'Containers depend on the node''s disk, memory and kernel.'}
    card:
      icon: container
      lane: runtime
      row: 0
      nameFact: runtime.name
      versionFacts: [runtime.version]
      status:
        - if: runtime.unit-sub is auto-restart and runtime.restarts at least 2
          failed: 'Restart loop · {runtime.restarts} restarts'
        - {if: check runtime.running is failed, failed: Not running}
        - {if: check runtime.answers is failed, failed: Not responding}
        - if:
            all:
              - check runtime.cgroup-driver is failed
              - runtime.cgroup-driver exists
              - runtime.unit-active is active
          degraded: 'Running · driver: {runtime.cgroup-driver}'
        - if: runtime.unit-active is active and runtime.cgroup-driver exists
          healthy: 'Running · driver: {runtime.cgroup-driver}'

cycles:
  registry-inside-its-cluster:
    kind: real
    from: runtime
    to: workloads
    if: seen runtime.log.own-registry-away within 30 minutes
    title: In-cluster registry hosts the images it depends on
    text: >-
      This is a real circular dependency. {node} must pull a system image from {seen.registry}, a Service in the same
      cluster. The registry is available only while the cluster is up, and the cluster needs that image to start. This
      worked as long as every node had the images cached.
    edgeWhy: 'Real dependency: the image is pulled from a registry in the same cluster. Break the cycle here'
    cut: >-
      Load the image on the node manually (ctr -n k8s.io images import, or pull it from an external registry and tag it)
      and wait for the registry to start. Host the control plane, pod network and registry images outside the cluster.
