components:
  etcd:
    name: etcd
    impact: {order: 20, text: 'Nothing in the cluster can be changed through {node}.'}
    layer: 50
    listens: ['127.0.0.1:2381', '127.0.0.1:2379']
    log: etcd.log
    namedBy: kube-system/etcd
    exitedIf: 'container.state[*/etcd-*/etcd] is exited and not container.state[*/etcd-*/etcd] is running'
    runningIf: etcd.health-value is "true"
    needs:
      - {component: static-pods, why: the kubelet runs etcd as a static pod}
      - {component: host, why: etcd writes every change to disk}
      - {component: certificates, why: etcd members and clients authenticate with certificates}
      - {component: firewall, why: 'members communicate on port 2380'}
    presentIf:
      any: [etcd.image exists, etcd.manifest-file is present, etcd.server-cert is present, etcd.data is present]
    startedFact: etcd.started
    startedSeen: etcd.log.unit-started
    looping:
      any:
        - etcd.unit-sub is auto-restart
        - all:
            - container.attempt[kube-system/etcd-*/etcd] at least 1
            - container.started[kube-system/etcd-*/etcd] at least now-10m
    card:
      icon: database
      lane: control-plane
      row: 0
      versionFacts: [etcd.image]
      status:
        - if:
            all:
              - every container.state[*/etcd-*/etcd] is exited
              - container.attempt[*/etcd-*/etcd] at least 2
              - container.finished[*/etcd-*/etcd] at least now-6m
              - kubelet.healthz is ok
          failed: 'CrashLoopBackOff · {container.attempt} restarts'
        - {if: 'every container.state[*/etcd-*/etcd] is exited', failed: Exited}
        - {if: check etcd.service is failed, failed: Not running}
        - {if: check etcd.leader is failed, failed: No leader}
        - {if: check etcd.answering is failed, failed: Health check fails}
        - if:
            all:
              - check etcd.answering is healthy
              - container.attempt[*/etcd-*/etcd] at least 2
          healthy: 'Running · {container.attempt} restarts'
        - {if: check etcd.answering is healthy, healthy: Running}
        - {if: runtime.churning-pods matches kube-system/etcd-, unknown: Restarting}
