checks:
  coredns.api:
    component: coredns
    title: CoreDNS API server connectivity
    outcomes:
      - if:
          all:
            - &waits seen coredns.log.waiting within 1 minutes and not seen coredns.log.reloaded within 1 minutes
            - not seen coredns.log.no-api within 15 minutes
            - check connectivity.dns is healthy
        healthy: CoreDNS waited for the API when it started, and now resolves cluster names
      # A pod that waits says so at each readiness probe, every 10 s. Each waits for a moment during a reload.
      - if:
          any:
            - seen coredns.log.no-api within 15 minutes
            - *waits
        failed: 'CoreDNS cannot read Services from the API'
    otherwise: {healthy: 'No API errors in the CoreDNS log'}

  coredns.configuration:
    component: coredns
    title: Corefile
    outcomes:
      - {if: seen coredns.log.corefile within 15 minutes, failed: 'The Corefile cannot be parsed'}
    otherwise: {healthy: 'No Corefile parse errors logged'}

  coredns.loop:
    component: coredns
    title: DNS forwarding loop
    outcomes:
      - {if: seen coredns.log.loop within 15 minutes, failed: 'CoreDNS uses itself as its upstream and exits'}
    otherwise: {healthy: 'No DNS forwarding loop logged'}

  coredns.upstream:
    component: coredns
    title: Upstream DNS servers
    outcomes:
      - if:
          any:
            - seen coredns.log.upstream-down within 15 minutes
            - seen coredns.log.upstream within 15 minutes and connectivity.failed[dns-upstream] exists
        degraded: 'Upstream DNS servers are not responding'
      # The test does not reach a server that has only a zone of its own.
      - if:
          all:
            - seen coredns.log.upstream within 15 minutes
            - connectivity.passed[dns-upstream] exists
            - any:
                - every coredns.timed-out-upstream same as network.any-nameserver[*]
                - every coredns.timed-out-upstream same as coredns.forward[*] of any node
        healthy: 'Upstream DNS servers respond; only lookups of some names time out'
      - if: seen coredns.log.upstream within 15 minutes
        unknown: 'Lookups of some names time out: either their domain or the upstream DNS server does not respond'
    otherwise: {healthy: 'No upstream DNS errors logged'}

facts:
  coredns.timed-out-upstream:
    type: text
    from: [coredns.log]
    pattern: 'plugin/errors: \d+ \S+ \S+: \w+ (?:udp|tcp) \S+->\[?(?P<subject>(?P<value>[\da-f.:]+))\]?:53: '
