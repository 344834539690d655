components:
  controller-manager:
    name: kube-controller-manager
    impact: {order: 60, text: 'Pods cannot be replaced, scaled or rolled out.'}
    layer: 70
    listens: ['127.0.0.1:10257']
    log: controller-manager.log
    namedBy: kube-system/kube-controller-manager
    exitedIf: 'container.state[*/kube-controller-manager-*/kube-controller-manager] is exited and not container.state[*/kube-controller-manager-*/kube-controller-manager] is running'
    runningIf: controller-manager.healthz in [200, 401, 403]
    needs:
      - {component: apiserver, why: the component reads and writes all objects through the API server, otherNodes: true}
      - {component: static-pods, why: the kubelet runs the component as a static pod}
      - {component: certificates, why: the component authenticates with the certificate in its kubeconfig}
    presentIf:
      any:
        - controller-manager.image exists
        - controller-manager.manifest-file is present
        - controller-manager.kubeconfig-file is present
        - controller-manager.written exists
    looping:
      all:
        - container.attempt[kube-system/kube-controller-manager-*/kube-controller-manager] at least 1
        - container.started[kube-system/kube-controller-manager-*/kube-controller-manager] at least now-10m
    card:
      icon: loop
      lane: control-plane
      row: 2
      versionFacts: [controller-manager.image]
      status:
        - if:
            all:
              - every container.state[*/kube-controller-manager-*/kube-controller-manager] is exited
              - container.attempt[*/kube-controller-manager-*/kube-controller-manager] at least 2
              - container.finished[*/kube-controller-manager-*/kube-controller-manager] at least now-6m
              - kubelet.healthz is ok
          failed: 'CrashLoopBackOff · {container.attempt} restarts'
        - {if: 'every container.state[*/kube-controller-manager-*/kube-controller-manager] is exited', failed: Exited}
        - {if: check controller-manager.healthy is failed, failed: Health check fails}
        - if:
            all:
              - check controller-manager.healthy is healthy
              - container.attempt[*/kube-controller-manager-*/kube-controller-manager] at least 2
          healthy: 'Running · {container.attempt} restarts'
        - {if: check controller-manager.healthy is healthy, healthy: Running}
        - {if: runtime.churning-pods matches kube-system/kube-controller-manager-, unknown: Restarting}

  scheduler:
    name: kube-scheduler
    impact: {order: 70, text: 'New pods stay Pending.'}
    layer: 70
    listens: ['127.0.0.1:10259']
    log: scheduler.log
    namedBy: kube-system/kube-scheduler
    exitedIf: 'container.state[*/kube-scheduler-*/kube-scheduler] is exited and not container.state[*/kube-scheduler-*/kube-scheduler] is running'
    runningIf: scheduler.healthz in [200, 401, 403]
    needs:
      - {component: apiserver, why: the component reads and writes all objects through the API server, otherNodes: true}
      - {component: static-pods, why: the kubelet runs the component as a static pod}
      - {component: certificates, why: the component authenticates with the certificate in its kubeconfig}
    presentIf:
      any: [scheduler.image exists, scheduler.manifest-file is present, scheduler.kubeconfig-file is present, scheduler.written exists]
    looping:
      all:
        - container.attempt[kube-system/kube-scheduler-*/kube-scheduler] at least 1
        - container.started[kube-system/kube-scheduler-*/kube-scheduler] at least now-10m
    card:
      icon: scheduler
      lane: control-plane
      row: 3
      versionFacts: [scheduler.image]
      status:
        - if:
            all:
              - every container.state[*/kube-scheduler-*/kube-scheduler] is exited
              - container.attempt[*/kube-scheduler-*/kube-scheduler] at least 2
              - container.finished[*/kube-scheduler-*/kube-scheduler] at least now-6m
              - kubelet.healthz is ok
          failed: 'CrashLoopBackOff · {container.attempt} restarts'
        - {if: 'every container.state[*/kube-scheduler-*/kube-scheduler] is exited', failed: Exited}
        - {if: check scheduler.healthy is failed, failed: Health check fails}
        - if:
            all:
              - check scheduler.healthy is healthy
              - container.attempt[*/kube-scheduler-*/kube-scheduler] at least 2
          healthy: 'Running · {container.attempt} restarts'
        - {if: check scheduler.healthy is healthy, healthy: Running}
        - {if: runtime.churning-pods matches kube-system/kube-scheduler-, unknown: Restarting}
