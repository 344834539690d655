components:
  time:
    name: Clock
    layer: 4
    needs:
      - {component: host, why: 'the kernel maintains the system clock'}
    card:
      icon: clock
      lane: host
      row: 2
      status:
        - {if: check time.synchronized is degraded, degraded: Not synchronized}
        - {if: check time.synchronized is healthy, healthy: Synchronized}
