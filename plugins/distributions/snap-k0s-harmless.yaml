# Lines of MicroK8s and k0s that sound bad and are not. Each title says why.
signatures:
  cni.log.k0s-first-start:
    component: cni
    health: healthy
    title: containerd has started before the network's configuration was written, as it always does
    in: ['*']
    pattern: 'failed to load cni during init[^\n]* component=containerd'

  etcd.text.microk8s-no-dqlite:
    component: etcd
    noise: true
    title: Workers of MicroK8s, and clusters on etcd, run no dqlite; only on other nodes is this a failure
    in: ['*']
    pattern: 'FAIL: +Service snap\.microk8s\.daemon-k8s-dqlite is not running'

  # https://github.com/k0sproject/k0s/issues/4493
  network.log.k0s-awaits-agents:
    component: network
    noise: true
    title: After a start konnectivity repeats this until the first agent has connected; it matters only if it lasts
    in: ['*']
    pattern: 'Failed to get a backend\\*" err=\\*"No agent available'

  # A line of k0s status.
  kubelet.text.k0s-no-workloads:
    component: kubelet
    noise: true
    title: A controller of k0s runs no kubelet unless it is told to, and so is not among the nodes
    in: ['*']
    pattern: '^Workloads: false\s*$'
