components:
  cni:
    name: Pod network (CNI)
    impact: {order: 50, text: 'New pods on {node} may get no network.'}
    layer: 70
    log: cni.agent-log
    runningIf: cni.not-ready-now is 0
    looping: 'every container.state[*/kube-flannel*/kube-flannel] is exited or every container.state[*/cilium-*/cilium-agent] is exited'
    uses: [kube-proxy, firewall, network]
    needs:
      - {component: runtime, why: 'The runtime reads the CNI config and invokes the plugins.'}
      - {component: kubelet, why: 'The CNI agent is a pod started by the kubelet.', primary: true}
      - component: apiserver
        why: CNI agents are installed through the API and query it for IP addresses.
        otherNodes: true
      - {component: felix, why: 'Felix programs the routes, tunnels, and policies for pods.'}
      - {component: bird, why: 'BIRD exchanges pod routes with other nodes.'}
      - {component: calico-ipam, why: 'The CNI plugin takes pod addresses from the IP pools.'}
    card:
      icon: network
      lane: networking
      row: 1
      versionFacts: [cni.image-tag]
      status:
        - {if: check cni.agent is failed, failed: Agent exited}
        - {if: check cni.ready is failed, degraded: Not initialized}
        - {if: check cni.ready is healthy and cni.network exists, healthy: 'Ready · {cni.network}'}

cycles:
  cni-apiserver:
    kind: apparent
    from: apiserver
    to: cni
    if:
      any:
        - seen kubelet.log.network-not-ready and seen kubelet.log.api-refused and kubelet.excerpt is true
        - seen kubelet.log.network-not-ready within 3 minutes and seen kubelet.log.api-refused within 3 minutes
        # Between two restarts, the API server accepts connections.
        - check cni.ready is failed and check apiserver.live is failed
    title: 'Not a deadlock: CNI needs the API server, but the API server does not need CNI'
    text: >-
      This is not a deadlock. The API server, etcd, the scheduler, and the controller manager are static pods: the
      kubelet starts them from manifests on the host network (hostNetwork: true). They do not need CNI, and 'cni plugin
      not initialized' does not block them. The reverse dependency is real: while the API is down, the network add-on
      (such as the Calico operator) cannot be installed. Both messages are symptoms. Instead of troubleshooting CNI,
      find what stops or restarts the API server and etcd.
    edgeWhy: 'Not a dependency: the API server uses the host network and does not need CNI'

  control-plane-on-the-pod-network:
    kind: real
    from: apiserver
    to: cni
    if:
      all: ['static-pods.host-network[*apiserver*] is false', seen kubelet.log.network-not-ready within 10 minutes]
    title: 'Deadlock: the API server needs the pod network, which is installed through the API'
    text: >-
      Unlike in a standard kubeadm cluster, this is a real circular dependency: the API server manifest on {node} lacks
      hostNetwork: true. The API server therefore needs CNI like any other pod, and the CNI add-on needs the API first.
    edgeWhy: 'Real dependency: the API server is not on the host network. Restore hostNetwork to break the cycle'
    cut: >-
      Restore hostNetwork: true under spec in {path.manifests}/kube-apiserver.yaml and the other control plane
      manifests; the kubelet restarts the pods automatically.

  network-installed-by-a-pod:
    kind: apparent
    from: cni
    to: workloads
    if:
      all:
        - seen kubelet.log.network-not-ready within 10 minutes
        - seen cni.text.tigera or seen cni.text.agent-calico
        - seen workloads.log.row-pending-system or seen workloads.log.row-crash-system
        - not seen kubelet.log.api-refused within 10 minutes
    title: 'Not a deadlock: the pod network depends on the Tigera operator, but not vice versa'
    text: >-
      This is not a deadlock. The Tigera operator and calico-node use the host network and tolerate NotReady nodes, so
      neither needs the pod network. Other pods (CoreDNS, calico-kube-controllers) are expected to wait. Find out why
      the operator or calico-node does not start: check its image, permissions, and log.
    edgeWhy: 'Not a dependency: the operator that installs the pod network uses the host network'

facts:
  cni.image-tag:
    type: text
    from: [runtime.containers]
    pattern: '"(?:userSpecifiedImage|image)": ?"(?:[^"]*/)?(?:calico/node|flannel|cilium):(?P<value>v?\d+\.\d+\.\d+)'
