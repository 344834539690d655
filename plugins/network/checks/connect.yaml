checks:
  network.api-server:
    component: network
    observes: [firewall, apiserver]
    title: API server connectivity
    showsHealth: true
    state: true
    outcomes:
      - if: network.discarding-route exists
        failed: A route on this node discards traffic to the API server
      - if:
          any:
            - fact: network.connection
              subject: server *
              in: [timed-out, no-route, unreachable, name-unknown]
            - fact: network.connection
              subject: own *
              in: [timed-out, no-route, unreachable]
        failed: 'Connection failed: {network.connection} ({subject})'
      - if:
          any:
            - fact: network.connection
              subject: server *
              is: open
            - fact: network.connection
              subject: own *
              is: open
        healthy: '{subject} accepts connections'
      - if:
          any:
            - fact: network.connection
              subject: server *
              is: refused
            - fact: network.connection
              subject: own *
              is: refused
        healthy: '{subject} is reachable, but nothing is listening on the port'
    otherwise: {unknown: 'API server connectivity was not tested'}

facts:
  network.connection: {type: text, from: [network.connect]}

probes:
  network.connect:
    component: network
    writer: root
    title: Connectivity to cluster ports from this node
    quoted: '^way (.+)|^connect \S+ (\S+) \S+ (.+)'
    composed: '^connect '
    ask: 'grep server: {path.kubelet-kubeconfig}; nc -vz -w 3 HOST 6443'
    run: !file connect.sh
    seconds: 12
    kilobytes: 64
    anyOf: [curl, openssl]
    recognize: '^connect (local|own|server|kubelet|etcd-(client|peer)) '
