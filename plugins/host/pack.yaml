components:
  host:
    name: Host OS
    layer: 0
    log: host.kernel-log
    ownsFiles: false
    needs: []
    card:
      icon: host
      lane: host
      row: 0
      status:
        - {if: host.os exists, healthy: '{host.os}'}
