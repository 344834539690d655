signatures:
  coredns.log.corefile:
    component: coredns
    title: CoreDNS cannot parse its Corefile
    in: [coredns.log]
    pattern: Corefile:\d+ - Error during parsing

  coredns.log.loop:
    component: coredns
    title: CoreDNS forwarding loop
    in: [coredns.log]
    pattern: 'plugin/loop: (?:Loop|Forwarding loop|Seen)[^\n]*(?:detected|Exiting)|Loop \([^)]*\) detected for zone'

  coredns.log.no-api:
    component: coredns
    health: degraded
    title: CoreDNS cannot reach the API server
    in: [coredns.log]
    pattern: 'plugin/kubernetes: .*(?:connection refused|i/o timeout|no route to host|Unauthorized)'

  coredns.log.waiting:
    component: coredns
    health: degraded
    title: CoreDNS is waiting for the API server
    in: [coredns.log]
    pattern: 'plugin/ready: Still waiting on: "kubernetes"'

  coredns.log.reloaded:
    component: coredns
    health: healthy
    title: CoreDNS has reloaded its Corefile
    in: [coredns.log]
    pattern: '\[INFO\] Reloading complete'

  coredns.log.upstream:
    component: coredns
    health: degraded
    title: A lookup through an upstream DNS server failed
    in: [coredns.log]
    pattern: 'plugin/errors: \d+ \S+ \S+: (?:read|dial|write) (?:udp|tcp) \S+->\S+:53: '

  # A working resolver also times out, on a name whose own servers are down. No name causes these errors, and CoreDNS asks
  # for the root and for a random name by itself.
  coredns.log.upstream-down:
    component: coredns
    health: degraded
    title: An upstream DNS server is unreachable
    in: [coredns.log]
    pattern:
      - 'plugin/errors: \d+ \S+ \S+: (?:read|dial|write) (?:udp|tcp) \S+:53: (?:\w+: )?(?:connection refused|no route to host|network is unreachable|operation not permitted)'
      - 'plugin/errors: \d+ (?:\. NS|\d+\.\d+\. HINFO): (?:read|dial|write) (?:udp|tcp) \S+:53: '
      - 'plugin/errors: \d+ \S+ \S+: dial tcp \S+:53: '
