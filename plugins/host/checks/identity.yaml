checks:
  host.identity:
    component: host
    title: Unique machine-id and product UUID
    outcomes:
      - if: host.instance same as host.instance of another node
        degraded: 'This machine is also listed as {other.node}: specify it only once'
      - if: host.identity[/etc/machine-id] same as host.identity of another node
        degraded: '{other.node} has the same machine-id: one of the nodes is a clone'
      - if: host.identity[/sys/class/dmi/id/product_uuid] same as host.identity of another node
        degraded: '{other.node} has the same product UUID: one of the nodes is a clone'
      - {if: host.identity-shared exists, degraded: 'Two nodes share the ID {host.identity-shared}'}
    otherwise: {healthy: 'No duplicate node IDs found'}

facts:
  host.identity: {type: text, from: [host.identity], pattern: '^(?P<subject>/\S+|mac) (?P<value>[0-9a-f]{32})'}
  host.instance: {type: text, from: [host.identity], pattern: '^boot (?P<value>\S+)'}
  host.identity-shared: {type: text, from: [host.identity]}

probes:
  host.identity:
    component: host
    suggest: false
    writer: root
    title: Node IDs (hashed)
    ask: hostname; cat /etc/machine-id
    run: !file identity.sh
    kilobytes: 64
    anyOf: [sha256sum]
    privilege: root
