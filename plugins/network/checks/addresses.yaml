checks:
  network.advertise-address:
    component: network
    title: API server advertise address
    showsHealth: true
    outcomes:
      - if: network.advertise-address is missing
        failed: kube-apiserver advertises {subject}, which is not on any interface of this node
    otherwise: {healthy: 'The advertise address is on this node, or is not set'}

  network.automatic-address:
    component: network
    title: Link-local IP address
    outcomes:
      - if: network.address[eth*] matches ^169\.254\. or network.address[en*] matches ^169\.254\.
        degraded: '{subject} has self-assigned address {network.address}: no DHCP response'
      - {if: network.address exists, healthy: 'The node IP is not link-local'}
    otherwise: {unknown: 'No data on whether the node IP is link-local'}

  network.conntrack:
    component: network
    title: Conntrack table usage
    outcomes:
      - if: network.conntrack-percent at least 90 or seen host.log.conntrack-full within 60 minutes
        failed: 'The conntrack table is full: new connections are dropped'
    otherwise: {healthy: 'The conntrack table is not full'}

  network.conntrack-limit:
    component: network
    title: Conntrack table size
    outcomes:
      - if: network.conntrack-max below 32768
        degraded: 'The conntrack limit is only {network.conntrack-max}: kube-proxy expects at least 131072'
      - {if: network.conntrack-max exists, healthy: 'The conntrack limit is {network.conntrack-max}'}
    otherwise: {unknown: 'No data on conntrack table size'}

  network.default-link:
    component: network
    title: Default route interface
    outcomes:
      - {if: network.default-link-down exists, failed: 'Default route interface {subject} is down'}
      - if: network.default-refused exists
        failed: The default route rejects all traffic ({network.default-refused})
      - {if: network.address exists, healthy: 'The default route interface is up, or there is no default route'}
    otherwise: {unknown: 'No data on the default route interface'}

  network.default-route:
    component: network
    title: Default route
    outcomes:
      - {if: network.default-route exists, healthy: 'Default route via {network.default-route}'}
      - if: network.default-route does not exist
        degraded: 'No default route: Service IPs are unreachable from the node'
    otherwise: {unknown: 'The default route is unknown'}

  network.duplicate-address:
    component: network
    title: IP address conflicts
    outcomes:
      - if: network.duplicate-address exists
        degraded: Another host on the network uses {network.duplicate-address} ({subject})
      - {if: network.address exists, healthy: 'No IP address conflict detected'}
    otherwise: {unknown: 'No data on IP address conflicts'}

  network.loopback:
    component: network
    title: Loopback interface
    outcomes:
      - {if: 'network.link-state[lo] is DOWN', failed: 'Loopback interface lo is down: all local connections fail'}
      - {if: 'network.address[lo] matches ^127\.', healthy: The loopback interface is up and has address 127.0.0.1}
      - if: network.address[lo] exists or (network.address exists and network.address[lo] does not exist)
        failed: '127.0.0.1 is missing from lo: probes fail, and etcd and the kubelet health port are unreachable'
    otherwise: {unknown: 'No data on the loopback interface'}

  network.uplink-mtu:
    component: network
    title: Uplink MTU
    outcomes:
      - if: network.mtu[eth*] below 1280 or network.mtu[en*] below 1280 or network.mtu[bond*] below 1280
        degraded: '{subject} has MTU {network.mtu}: too low for overlay networks'
      - {if: network.mtu exists, healthy: 'The uplink MTU is large enough for overlay networks'}
    otherwise: {unknown: 'No data on uplink MTU'}

facts:
  network.address: {type: text, role: address, from: [network.addresses], pattern: '^\d+: (?P<subject>\S+) +inet6? (?P<value>\S+)'}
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
    title: IP addresses, interfaces, routes and MTU
    ask: ip address; ip route
    run: !file addresses.sh
    kilobytes: 128
    recognize: '^\d+: \S+ +inet6? |^\d+: [\w.@-]+: <[A-Z_,-]+> mtu |^default via |^(?:\d+\.){3}\d+(?:/\d+)? (?:via|dev) '
