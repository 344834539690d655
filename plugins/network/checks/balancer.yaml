checks:
  network.balancer-address:
    component: network
    title: The balancer may bind its address
    outcomes:
      - if: network.balancer-bind-address is elsewhere and network.nonlocal-bind is 0
        failed: >-
          haproxy binds {subject}, which this node does not have now, and net.ipv4.ip_nonlocal_bind is 0: it cannot
          start here
      - {if: network.nonlocal-bind exists, healthy: It may}
      - {if: network.nonlocal-bind does not exist, healthy: There is no balancer on this node}
    otherwise: {unknown: Not known}

  network.balancer-port:
    component: network
    title: Balancer and API server do not want one port
    outcomes:
      - if:
          all:
            - network.balancer-bind matches "^(?:\*|0\.0\.0\.0|\[?::\]?)?:6443$"
            - apiserver.manifest-file is present
        failed: 'haproxy binds {network.balancer-bind} on a node whose API server listens on 6443: only one of them can'
      - {if: network.nonlocal-bind exists, healthy: They do not}
      - {if: network.nonlocal-bind does not exist, healthy: There is no balancer on this node}
    otherwise: {unknown: Not known}

  network.balancer-running:
    component: network
    title: Balancer services run
    state: true
    outcomes:
      - if: network.balancer-state is failed
        failed: '{subject} has failed: the API server''s common address may be dead'
      - if:
          any:
            - all: ['network.balancer-state[haproxy] is inactive', 'network.balancer-enabled[haproxy] is enabled']
            - all:
                - network.balancer-state[keepalived] is inactive
                - network.balancer-enabled[keepalived] is enabled
        failed: '{subject} is enabled, but does not run'
      - {if: network.nonlocal-bind exists, healthy: They do}
      - {if: network.nonlocal-bind does not exist, healthy: There is no balancer on this node}
    otherwise: {unknown: Not known}

  network.balancer-servers:
    component: network
    title: The balancer has servers
    outcomes:
      - if: network.balancer-servers is 0 and network.balancer-bind exists
        failed: haproxy listens, but its configuration names no server
      - {if: network.nonlocal-bind exists, healthy: 'It does, or it is not haproxy'}
      - {if: network.nonlocal-bind does not exist, healthy: There is no balancer on this node}
    otherwise: {unknown: Not known}

  network.vip-interface:
    component: network
    title: The virtual address has a link to sit on
    outcomes:
      - if: network.vip-interface is missing
        failed: The virtual address belongs on {subject}, which this node does not have
      - {if: network.nonlocal-bind exists, healthy: It does}
      - {if: network.nonlocal-bind does not exist, healthy: There is no balancer on this node}
    otherwise: {unknown: Not known}

  network.vip-served:
    component: network
    title: Who holds the virtual address serves it
    outcomes:
      - if:
          all:
            - network.vip is here
            - network.balancer-state[haproxy] exists
            - not network.balancer-state[haproxy] is active
        failed: 'This node holds {subject}, but its haproxy does not run: everybody who uses that address is turned away'
      - {if: network.nonlocal-bind exists, healthy: It does}
      - {if: network.nonlocal-bind does not exist, healthy: There is no balancer on this node}
    otherwise: {unknown: Not known}

facts:
  network.balancer-bind: {type: text, from: [network.balancer], pattern: '^balancer-bind (?P<value>\S+)$'}
  network.balancer-bind-address:
    type: text
    from: [network.balancer]
    pattern: ^balancer-bind-address (?P<subject>\S+) (?P<value>\S+)$
  network.balancer-enabled:
    type: text
    from: [network.balancer]
    pattern: ^balancer-unit (?P<subject>\S+) \S+ (?P<value>\S+)$
  network.balancer-servers: {type: int, from: [network.balancer], pattern: '^balancer-servers (?P<value>\d+)$'}
  network.balancer-state:
    type: text
    from: [network.balancer]
    pattern: ^balancer-unit (?P<subject>\S+) (?P<value>\S+)
  network.nonlocal-bind: {type: int, from: [network.balancer], pattern: '^nonlocal-bind (?P<value>\d)$'}
  network.vip: {type: text, from: [network.balancer], pattern: '^vip (?P<subject>\S+) (?P<value>\S+)$'}
  network.vip-interface:
    type: text
    from: [network.balancer]
    pattern: ^vip-interface (?P<subject>\S+) (?P<value>\S+)$

probes:
  network.balancer:
    component: network
    writer: root
    title: Load balancer and virtual address of the API server
    ask: systemctl status haproxy keepalived --no-pager; cat /etc/haproxy/haproxy.cfg
    run: !file balancer.sh
    kilobytes: 16
    rights: root
