components:
  coredns:
    name: Cluster DNS
    impact: {order: 80, text: 'DNS queries from pods may fail.'}
    layer: 80
    log: coredns.log
    namedBy: kube-system/coredns
    exitedIf: 'container.state[*/*coredns-*/coredns] is exited and not container.state[*/*coredns-*/coredns] is running'
    runningIf: 'every container.state[kube-system/*coredns-*/coredns] is running'
    uses: [connectivity, kube-proxy, firewall, network, scheduler, controller-manager]
    # A replaced pod leaves its container and its log behind until garbage collection.
    presentIf:
      all:
        - container.state[kube-system/*coredns-*/coredns] exists
        - any:
            - container.state[kube-system/*coredns-*/coredns] is running or sandbox.state[kube-system/coredns-*] is ready
            - not container.state[kube-system/*coredns-*/coredns] is running on any node
    needs:
      - {component: cni, why: 'CoreDNS pods need an IP address from the pod network.'}
      - {component: apiserver, why: 'CoreDNS reads Services from the API.', otherNodes: true}
    card:
      icon: dns
      lane: networking
      row: 2
      versionFacts: [coredns.image-tag]
      status:
        - if:
            all:
              - every container.state[*/*coredns-*/coredns] is exited
              - container.attempt[*/*coredns-*/coredns] at least 2
              - container.finished[*/*coredns-*/coredns] at least now-6m
              - kubelet.healthz is ok
          failed: 'CrashLoopBackOff · {container.attempt} restarts'
        - {if: 'every container.state[*/*coredns-*/coredns] is exited', failed: Exited}
        - {if: check coredns.running is healthy, healthy: Running}

facts:
  coredns.image-tag:
    type: text
    from: [runtime.containers]
    pattern: '"(?:userSpecifiedImage|image)": ?"(?:[^"]*/)?coredns:(?P<value>v?\d+\.\d+\.\d+)'
