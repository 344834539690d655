checks:
  network.way:
    component: network
    title: 'Nothing of its own bars its way to the API'
    outcomes:
      - if: network.discarding-route exists
        failed: 'A route discards all that is sent to the API server: {network.discarding-route}'
      - if: network.pinned-neighbour exists and check network.api-server is failed
        failed: 'The API server does not answer, and its address is pinned in the ARP table: {network.pinned-neighbour}'
    otherwise:
      healthy: 'No route and no pinned neighbour does'

facts:
  network.discarding-route: {type: text, from: [network.connect], pattern: '^way (?P<value>(?:blackhole|unreachable|prohibit) \S+)'}
  network.pinned-neighbour: {type: text, from: [network.connect], pattern: '^way (?P<value>.* lladdr \S+) PERMANENT'}
