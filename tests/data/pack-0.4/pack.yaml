# A user pack with the keys and IDs of version 0.4.
probes:
  host.site-folder: {component: host, writer: root, title: Site, ask: cat /etc/host.folder.conf host.processors, run: 'true'}
signatures:
  host.log.site: {component: host, title: Site, in: ['cni.compl*'], pattern: site is down}
remedies:
  site-workers:
    causes: [processors-starved]
    title: Set the number of workers
    effect: Nothing restarts.
    risk: low
    actions:
      - {text: Set it., run: 'sitectl {host.processors}', undo: sitectl /etc/host.folder.conf}
    verify: {says: It is set, command: sitectl}
complaints: {}
checks:
  host.site-size:
    component: host
    title: Node size
    alibi: true
    outcomes:
      - {if: host.processors below 4, degraded: 'Only {host.processors} CPUs'}
    otherwise: {healthy: Enough CPUs}
