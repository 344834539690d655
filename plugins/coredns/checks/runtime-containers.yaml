checks:
  coredns.running:
    component: coredns
    title: CoreDNS is running
    state: true
    outcomes:
      - {if: seen coredns.log.loop, failed: 'CoreDNS exits because of a forwarding loop'}
      - {if: 'container.state[kube-system/*coredns-*/coredns] is running', healthy: CoreDNS is running}
      - {if: 'container.state[kube-system/*coredns-*/coredns] is exited', failed: CoreDNS has exited}
    otherwise: {unknown: 'CoreDNS was not detected on {node}'}
