checks:
  network.bonds:
    component: network
    title: Bonds have all their members
    outcomes:
      - {if: network.bond-member is not up, degraded: '{subject} of a bond is {network.bond-member}'}
      - {if: network.link-up exists, healthy: 'They do, or there is none'}
    otherwise: {unknown: Not known}

  network.bridged-pods:
    component: network
    title: Pods are on the bridge
    outcomes:
      - if: network.link-up[cni0] exists and network.unbridged above 0
        degraded: '{network.unbridged} links of pods are not on the bridge cni0: something took them off'
      - {if: network.unbridged exists, healthy: 'They are, or no bridge is used'}
    otherwise: {unknown: Not known}

  network.bridges:
    component: network
    title: Bridges of pods are up
    outcomes:
      - if:
          any:
            - network.link-up[cni0] is down
            - network.link-up[cbr0] is down
            - network.link-up[kube-bridge] is down
            - network.link-up[weave] is down
        failed: 'The bridge {subject} is switched off: pods of this node have no network'
      - {if: network.link-up exists, healthy: 'They are, or there is none'}
    otherwise: {unknown: Not known}

  network.duplex:
    component: network
    title: Cards send and receive at once
    outcomes:
      - if: network.duplex is half
        degraded: '{subject} runs at half duplex: the switch port and the card do not agree'
      - {if: network.link-up exists, healthy: They do}
    otherwise: {unknown: Not known}

  network.local-ports:
    component: network
    title: Outgoing connections keep off node ports
    outcomes:
      - if: network.local-ports below 32768 and not network.reserved-ports exists
        degraded: >-
          Outgoing connections take ports from {network.local-ports} on: they collide with node ports 30000-32767 (and
          with 6443 and 10250 below 10251); reserve them in net.ipv4.ip_local_reserved_ports
      - {if: network.local-ports exists, healthy: 'From {network.local-ports} on'}
    otherwise: {unknown: Not known}

  network.neighbours:
    component: network
    title: Room for neighbours
    outcomes:
      - if: network.neighbours-percent at least 90
        failed: 'The table of neighbours is {network.neighbours-percent} % full (gc_thresh3): new pods are not reached'
      - if: network.neighbours-percent at least 70
        degraded: The table of neighbours is {network.neighbours-percent} % full (gc_thresh3)
      - {if: network.neighbours-percent exists, healthy: '{network.neighbours-percent} % are in use'}
    otherwise: {unknown: Not known}

  network.overlay-links:
    component: network
    title: Links of the overlay are up
    outcomes:
      - if:
          any:
            - network.link-up[flannel.*] is down
            - network.link-up[vxlan.calico] is down
            - network.link-up[cilium_*] is down
            - network.link-up[wireguard.cali] is down
        failed: '{subject} is switched off: pods do not reach other nodes'
      - {if: network.link-up exists, healthy: 'They are, or there is none'}
    otherwise: {unknown: Not known}

  network.overlay-neighbours:
    component: network
    title: The overlay knows its neighbours
    outcomes:
      - if: network.overlay-neighbours is none
        failed: '{subject} has routes to other nodes but not one neighbour: the agent did not write them'
      - if: network.overlay-forwarding is none
        failed: '{subject} has routes to other nodes but no forwarding entry (fdb)'
      - {if: network.neighbour-count exists, healthy: 'It does, or none is needed'}
    otherwise: {unknown: Not known}

  network.pod-forwarding:
    component: network
    title: Links of pods may pass packets on
    outcomes:
      - if: network.forwarding-off exists
        failed: 'Forwarding is off on {subject}, though net.ipv4.ip_forward may be on: its packets go nowhere'
      - {if: network.local-ports exists, healthy: They may}
    otherwise: {unknown: Not known}

  network.policy-rules:
    component: network
    title: No rule leads packets of pods away
    outcomes:
      - if: network.rule matches "^not from all fwmark \S+ lookup"
        degraded: Rule {subject} ({network.rule}) sends everything through a VPN, packets of pods and services too
      - if: 'network.rule matches "^from (?:all|[\d./]+)(?: to \S+)? (?:prohibit|unreachable|blackhole)"'
        degraded: 'Rule {subject} refuses packets: {network.rule}'
      - {if: network.rule exists, healthy: None does}
    otherwise: {unknown: Not known}

  network.receive-errors:
    component: network
    title: Packets arrive whole
    outcomes:
      - if: network.receive-errors above 10000
        degraded: More than 1 % of the packets on {subject} arrive broken ({network.receive-errors} in a million)
      - {if: network.link-up exists, healthy: They do}
    otherwise: {unknown: Not known}

  network.rules-default:
    component: network
    title: The routing tables are asked in order
    outcomes:
      - if: network.rule matches "lookup (?:main|default|25[34])\b" and not network.rule matches "^from all lookup (?:local|255)\b"
        failed: 'No rule asks the table local: the node does not answer on its own addresses'
      - if: network.rule matches "lookup (?:default|253)\b" and not network.rule matches "^from all lookup (?:main|254)\b"
        failed: 'No rule asks the table main: its routes, those of pods too, have no effect'
      - {if: network.rule exists, healthy: They are}
    otherwise: {unknown: Not known}

facts:
  network.bond-member: {type: text, from: [network.paths], pattern: '^bond-member (?P<subject>\S+) (?P<value>\S+)$'}
  network.duplex: {type: text, from: [network.paths], pattern: '^duplex (?P<subject>\S+) (?P<value>\S+)$'}
  network.forwarding-off:
    type: int
    from: [network.paths]
    pattern: ^forwarding-off (?P<subject>\S+) (?P<value>\d)$
  network.ipvs-link: {type: text, from: [network.paths], pattern: '^ipvs-link (?P<value>\S+)$'}
  network.ipvs-services: {type: int, from: [network.paths], pattern: '^ipvs-services (?P<value>\d+)$'}
  network.link-up: {type: text, from: [network.paths], pattern: '^link-up (?P<subject>\S+) (?P<value>\S+)$'}
  network.local-ports: {type: int, from: [network.paths], pattern: '^local-ports (?P<value>\d+)$'}
  network.neighbour-count: {type: int, from: [network.paths], pattern: '^neighbour-count (?P<value>\d+)$'}
  network.neighbours-percent: {type: int, from: [network.paths], pattern: '^neighbours-percent (?P<value>\d+)$'}
  network.overlay-forwarding:
    type: text
    from: [network.paths]
    pattern: ^overlay-forwarding (?P<subject>\S+) (?P<value>\S+)$
  network.overlay-neighbours:
    type: text
    from: [network.paths]
    pattern: ^overlay-neighbours (?P<subject>\S+) (?P<value>\S+)$
  network.receive-errors:
    type: int
    from: [network.paths]
    pattern: ^receive-errors (?P<subject>\S+) (?P<value>\d+)$
  network.reserved-ports: {type: text, from: [network.paths], pattern: '^reserved-ports (?P<value>\S+)$'}
  network.rule: {type: text, from: [network.paths], pattern: '^rule (?P<subject>\d+):\s+(?P<value>.*\S)'}
  network.unbridged: {type: int, from: [network.paths], pattern: '^unbridged (?P<value>\d+) of'}

probes:
  network.paths:
    component: network
    writer: root
    title: Rules, links, neighbours and limits that packets meet
    ask: ip rule; ip neigh; sysctl net.ipv4.neigh.default.gc_thresh3
    run: !file paths.sh
    kilobytes: 32
