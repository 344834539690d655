components:
  workloads:
    name: Workloads
    layer: 90
    log: workloads.pods
    tenant: true
    ownsFiles: false
    runningIf: workloads.pod-count at least 1
    uses: [apiserver, scheduler, controller-manager, kube-proxy, coredns, connectivity, firewall, network]
    # In order: a Node, an API object, an event with a reason that only pods have, an event table, and two kubelet formats.
    objectPattern: '^\S+ Node /(?P<object1>\S+)|^\S+ (?:Pod|Container) (?P<namespace2>[\w.-]+)/(?P<object2>\S+)|^\S+Z (?P<namespace3>[\w.-]+)/(?P<object3>\S+) (?:Failed(?:Scheduling|CreatePod\w+|Mount|KillPod)?|Unhealthy|BackOff|NetworkNotReady) |^(?P<namespace4>[a-z][\w.-]*) .* pod/(?P<object4>\S+) |\bpod="(?P<namespace5>[\w.-]+)/(?P<object5>[\w.-]+)"|"(?P<object6>[a-z0-9.-]+)_(?P<namespace6>[a-z0-9-]+)\([0-9a-f]{8}|^(?P<namespace7>[a-z][\w.-]*) +(?P<object7>\S+) +0/\d+ |PodSandboxMetadata\{Name:(?P<object8>[\w.-]+),Uid:[\w-]+,Namespace:(?P<namespace8>[\w.-]+)'
    needs:
      - {component: cni, why: 'Pods need an IP address from the pod network.'}
      - {component: kubelet, why: Pods are started by the kubelet.}
    card:
      icon: cube
      lane: runtime
      row: 3
