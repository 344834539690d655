checks:
  network.local-resolver:
    component: network
    title: Local DNS resolver
    outcomes:
      - if:
          all:
            - network.nameserver matches ^127\.
            - not network.nameserver matches "^(?:[2-9]|1[013-9]|12[0-689]|1$|1\.)"
            - network.port-listening exists
            - not network.port-listening[53] exists
            - not network.udp-resolver exists
        failed: '/etc/resolv.conf points to {network.nameserver}, but nothing is listening on port 53: DNS lookups fail'
      - {if: network.nameserver-count exists, healthy: 'The local resolver is listening, or none is used'}
    otherwise: {unknown: 'No data on the local DNS resolver'}

  network.name-order:
    component: network
    title: Host lookup sources (nsswitch.conf)
    outcomes:
      - if:
          all:
            - network.listed-server exists
            - network.name-order exists
            - not network.name-order matches "\b(?:files|resolve)\b"
            - check network.api-server is failed
        failed: >-
          API server hostname {network.listed-server} is in /etc/hosts, but lookups in that file are disabled in /etc/nsswitch.conf
      - if: network.name-order exists and not network.name-order matches \bfiles\b
        degraded: '/etc/hosts lookups are disabled in /etc/nsswitch.conf: {network.name-order}'
      - if: network.name-order exists and not network.name-order matches "\b(?:dns|resolve)\b"
        degraded: 'DNS lookups are disabled in /etc/nsswitch.conf: {network.name-order}'
      - {if: network.nameserver-count exists, healthy: 'No host lookup problems in /etc/nsswitch.conf'}
    otherwise: {unknown: 'No data on host lookup sources (nsswitch.conf)'}

  network.nameservers:
    component: network
    title: Node DNS servers
    outcomes:
      - if: network.nameserver-count is 0 and not network.name-order matches \bresolve\b
        failed: '/etc/resolv.conf lists no DNS server: image pulls fail, and CoreDNS has no upstream'
      # Silence is normal in an isolated network. Another node shows that this cluster uses DNS.
      - if:
          all:
            - network.nameserver same as network.silent-resolver[*] and not network.answering-resolver exists
            - network.answering-resolver exists on another node or seen network.log.resolver-silent within 10 minutes on another node
        degraded: 'No DNS server in /etc/resolv.conf answers: the next image pull is likely to fail'
      - if: network.nameserver-count above 3
        degraded: '/etc/resolv.conf lists {network.nameserver-count} DNS servers: the kubelet passes only three to pods'
      - {if: network.nameserver-count at least 1, healthy: 'DNS servers configured: {network.nameserver-count}'}
    otherwise: {unknown: 'No data on node DNS servers'}

  network.own-name:
    component: network
    title: Node hostname resolution
    outcomes:
      - if: network.own-name is elsewhere
        degraded: 'The node hostname resolves to {subject}, which is not this node''s IP address: check /etc/hosts'
      - if: network.lookup-empty same as host.host-name
        degraded: >-
          The node hostname does not resolve: kubeadm warns about this, and some agents need a resolvable hostname
      - {if: network.own-name is here, healthy: 'The node hostname resolves to {subject}'}
    otherwise: {unknown: 'No data on node hostname resolution'}

  network.search-domains:
    component: network
    title: DNS search domains
    outcomes:
      - if: network.search-many exists
        degraded: >-
          Too many search domains in /etc/resolv.conf: the kubelet drops some (the limit is 32, including three cluster domains)
      - if: network.search-several exists and kubelet.version-minor below 26
        degraded: >-
          The node has more than three DNS search domains: this kubelet version allows six in total and adds three
          itself
      - {if: network.nameserver-count exists, healthy: 'DNS search domains are within the limit'}
    otherwise: {unknown: 'No data on DNS search domains'}

  network.server-name:
    component: network
    title: API server hostname resolution
    outcomes:
      - if: network.lookup-empty same as network.server-name
        failed: '{network.server-name} from the kubelet kubeconfig does not resolve on this node'
      - {if: network.server-name exists, healthy: '{network.server-name} resolves'}
      - {if: network.nameserver-count exists, healthy: 'The API server is specified by IP address'}
    otherwise: {unknown: 'No data on API server hostname resolution'}

facts:
  network.listed-server: {type: text, from: [network.names], pattern: '^listed (?P<value>\S+)$'}
  network.lookup-empty: {type: text, from: [network.names], pattern: '^lookup (?P<value>\S+) = *$'}
  network.name-order:
    type: text
    from: [network.names]
    pattern: ^hosts:\s*(?P<value>.*\S)
    section: /etc/nsswitch.conf
  network.nameserver:
    type: text
    from: [network.names]
    pattern: ^nameserver\s+(?P<value>\S+)
    section: /etc/resolv.conf
  network.nameserver-count:
    type: int
    from: [network.names]
    pattern: ^nameserver\s+\S+
    section: /etc/resolv.conf
    count: true
  network.own-name:
    type: text
    from: [network.names]
    pattern: ^own-name (?P<subject>\S+) (?P<value>here|elsewhere)$
  network.search-many:
    type: text
    from: [network.names]
    pattern: ^search(?P<value>(?:\s+\S+){30,})
    section: /etc/resolv.conf
  network.search-several:
    type: text
    from: [network.names]
    pattern: ^search(?P<value>(?:\s+\S+){4,})
    section: /etc/resolv.conf
  network.server-name: {type: text, from: [network.names], pattern: '^server-name (?P<value>\S+)$'}

probes:
  network.names:
    component: network
    writer: root
    title: Name resolution on the node
    ask: getent hosts $(hostname); cat /etc/hosts /etc/resolv.conf
    run: !file names.sh
    seconds: 12
    kilobytes: 64
    recognize: '^(?:nameserver +[\da-fA-F.:]+|search +\S+|options +(?:ndots|timeout|attempts|rotate|edns0|trust-ad|single-request|use-vc)\b)'
