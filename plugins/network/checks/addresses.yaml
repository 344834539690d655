checks:
  network.advertise-address:
    component: network
    title: The advertised address is on this node
    alibi: true
    outcomes:
      - if: network.advertise-address is missing
        failed: kube-apiserver advertises {subject}, which no interface of this node has
    otherwise: {healthy: 'It is, or none is advertised'}

  network.automatic-address:
    component: network
    title: The node's address is not a makeshift
    outcomes:
      - if: network.address[eth*] matches ^169\.254\. or network.address[en*] matches ^169\.254\.
        degraded: '{subject} gave itself {network.address}: no DHCP server answered'
      - {if: network.address exists, healthy: It is not}
    otherwise: {unknown: Not known}

  network.conntrack:
    component: network
    title: Connection tracking table
    outcomes:
      - if: network.conntrack-percent at least 90 or seen host.log.conntrack-full within 60 minutes
        failed: 'It is full: new connections are dropped'
    otherwise: {healthy: Has room}

  network.conntrack-limit:
    component: network
    title: Connections can be tracked
    outcomes:
      - if: network.conntrack-max below 32768
        degraded: 'Only {network.conntrack-max} connections can be tracked: kube-proxy asks for 131072 at least'
      - {if: network.conntrack-max exists, healthy: '{network.conntrack-max} at most'}
    otherwise: {unknown: Not known}

  network.default-link:
    component: network
    title: The default route's link works
    outcomes:
      - {if: network.default-link-down exists, failed: 'The link {subject} of the default route is down'}
      - if: network.default-refused exists
        failed: The default route refuses everything ({network.default-refused})
      - {if: network.address exists, healthy: 'It does, or there is no default route'}
    otherwise: {unknown: Not known}

  network.default-route:
    component: network
    title: Default route
    outcomes:
      - {if: network.default-route exists, healthy: 'Through {network.default-route}'}
      - if: network.default-route does not exist
        degraded: 'There is no default route: service addresses are unreachable from the node'
    otherwise: {unknown: Unknown}

  network.duplicate-address:
    component: network
    title: Nobody else has the node's address
    outcomes:
      - if: network.duplicate-address exists
        degraded: Somebody else in the network has {network.duplicate-address} ({subject})
      - {if: network.address exists, healthy: None was noticed}
    otherwise: {unknown: Not known}

  network.loopback:
    component: network
    title: 127.0.0.1 is there
    outcomes:
      - {if: 'network.link-state[lo] is DOWN', failed: 'The loopback interface lo is down: nothing on the node reaches the node itself'}
      - {if: 'network.address[lo] matches ^127\.', healthy: It is}
      - if: network.address[lo] exists or (network.address exists and network.address[lo] does not exist)
        failed: 'lo has no address 127.0.0.1: probes, etcd and the kubelet''s health port do not answer'
    otherwise: {unknown: Not known}

  network.uplink-mtu:
    component: network
    title: Packets of the uplink are large enough
    outcomes:
      - if: network.mtu[eth*] below 1280 or network.mtu[en*] below 1280 or network.mtu[bond*] below 1280
        degraded: '{subject} has an MTU of {network.mtu}: overlays need more'
      - {if: network.mtu exists, healthy: They are}
    otherwise: {unknown: Not known}

facts:
  network.address: {type: text, from: [network.addresses], pattern: '^\d+: (?P<subject>\S+) +inet6? (?P<value>\S+)'}
  network.advertise-address:
    type: text
    from: [network.addresses]
    pattern: ^advertises (?P<subject>\S+) (?P<value>here|missing)
  network.conntrack-max:
    type: int
    from: [network.addresses]
    pattern: ^net\.netfilter\.nf_conntrack_max = (?P<value>\d+)
  network.conntrack-percent: {type: int, from: [network.addresses], pattern: '^conntrack-percent (?P<value>\d+)'}
  network.default-link-down:
    type: text
    from: [network.addresses]
    pattern: ^default .*\bdev (?P<subject>\S+) .*(?P<value>linkdown)
    section: routes
  network.default-refused:
    type: text
    from: [network.addresses]
    pattern: ^(?P<value>unreachable|prohibit|blackhole) default
    section: routes
  network.default-route:
    type: text
    from: [network.addresses]
    pattern: ^default (?:via )?(?P<value>\S+)
    section: routes
  network.duplicate-address:
    type: text
    from: [network.addresses]
    pattern: '^\d+: (?P<subject>\S+) +inet6 (?P<value>\S+) .*dadfailed'
  network.link-state:
    type: text
    from: [network.addresses]
    pattern: '^\d+: (?P<subject>[^:@\s]+)\S*: <[^>]*>.* state (?P<value>\S+)'
  network.mtu:
    type: int
    from: [network.addresses]
    pattern: '^\d+: (?P<subject>[^:@\s]+)\S*: <[^>]*> mtu (?P<value>\d+)'
  network.rp-filter:
    type: int
    from: [network.addresses]
    pattern: ^net\.ipv4\.conf\.(?P<subject>\S+)\.rp_filter = (?P<value>\d)

probes:
  network.addresses:
    component: network
    writer: root
    title: Addresses, links, routes and MTU
    ask: ip address; ip route
    run: !file addresses.sh
    kilobytes: 128
    recognise: '^\d+: \S+ +inet6? |^\d+: [\w.@-]+: <[A-Z_,-]+> mtu |^default via |^(?:\d+\.){3}\d+(?:/\d+)? (?:via|dev) '
