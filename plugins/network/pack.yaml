components:
  firewall:
    name: Firewall
    layer: 10
    needs:
      - {component: network, why: 'the firewall filters network traffic'}
    card:
      icon: firewall
      lane: host
      row: 4
      status:
        - {if: check firewall.ports is failed, degraded: Ports blocked}
        - {if: check firewall.ports is healthy, healthy: Ports allowed}

  network:
    name: Network
    layer: 8
    needs:
      - {component: host, why: 'the kernel manages IP addresses and routes'}
    card:
      icon: interface
      lane: host
      row: 3
      status:
        - {if: check network.api-server is failed, degraded: API unreachable}
