components:
  controller-manager:
    name: kube-controller-manager
    layer: 70
    needs:
      - {component: apiserver, why: all it does goes through the API, otherNodes: true}
      - {component: static-pods, why: the kubelet starts it from its manifest}
      - {component: certificates, why: its kubeconfig holds a certificate}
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

  scheduler:
    name: kube-scheduler
    layer: 70
    needs:
      - {component: apiserver, why: all it does goes through the API, otherNodes: true}
      - {component: static-pods, why: the kubelet starts it from its manifest}
      - {component: certificates, why: its kubeconfig holds a certificate}
    presentIf:
      any: [scheduler.image exists, scheduler.manifest-file is present, scheduler.kubeconfig-file is present, scheduler.written exists]
    looping:
      all:
        - container.attempt[kube-system/kube-scheduler-*/kube-scheduler] at least 1
        - container.started[kube-system/kube-scheduler-*/kube-scheduler] at least now-10m
