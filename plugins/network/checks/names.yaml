checks:
  network.local-resolver:
    component: network
    title: The local name server listens
    outcomes:
      - if:
          all:
            - network.nameserver matches ^127\.
            - not network.nameserver matches "^(?:[2-9]|1[013-9]|12[0-689]|1$|1\.)"
            - network.port-listening exists
            - not network.port-listening[53] exists
        failed: '/etc/resolv.conf points to {network.nameserver}, and nothing listens on port 53: names do not resolve'
      - {if: network.nameserver-count exists, healthy: 'It does, or none is used'}
    otherwise: {unknown: Not known}

  network.name-order:
    component: network
    title: /etc/hosts and DNS are both asked
    outcomes:
      - if:
          all:
            - network.listed-server exists
            - network.name-order exists
            - not network.name-order matches "\b(?:files|resolve)\b"
            - check network.api-server is failed
        failed: '/etc/hosts has {network.listed-server}, the API server''s name, but /etc/nsswitch.conf does not ask it'
      - if: network.name-order exists and not network.name-order matches \bfiles\b
        degraded: '/etc/nsswitch.conf does not ask /etc/hosts: {network.name-order}'
      - if: network.name-order exists and not network.name-order matches "\b(?:dns|resolve)\b"
        degraded: '/etc/nsswitch.conf does not ask DNS: {network.name-order}'
      - {if: network.nameserver-count exists, healthy: They are}
    otherwise: {unknown: Not known}

  network.nameservers:
    component: network
    title: A name server is set
    outcomes:
      - if: network.nameserver-count is 0 and not network.name-order matches \bresolve\b
        failed: '/etc/resolv.conf names no server: images cannot be pulled, and CoreDNS forwards nowhere'
      - if: network.nameserver-count above 3
        degraded: '/etc/resolv.conf names {network.nameserver-count} servers: the kubelet passes on three'
      - {if: network.nameserver-count at least 1, healthy: '{network.nameserver-count} are set'}
    otherwise: {unknown: Not known}

  network.own-name:
    component: network
    title: The node's name leads to the node
    outcomes:
      - if: network.own-name is elsewhere
        degraded: 'The node''s own name resolves to {subject}, which is not this node''s address: look at /etc/hosts'
      - if: network.lookup-empty same as host.host-name
        degraded: 'The node''s own name does not resolve: kubeadm warns of it, and some agents need it'
      - {if: network.own-name is here, healthy: 'To {subject}'}
    otherwise: {unknown: Not known}

  network.search-domains:
    component: network
    title: Search domains fit into those of pods
    outcomes:
      - if: network.search-many exists
        degraded: >-
          /etc/resolv.conf has so many search domains that the kubelet drops some (32 in all, with its own three)
      - if: network.search-several exists and kubelet.version-minor below 26
        degraded: 'More than three search domains: this kubelet passes on six in all, three are its own'
      - {if: network.nameserver-count exists, healthy: They do}
    otherwise: {unknown: Not known}

  network.server-name:
    component: network
    title: The API server's name resolves
    outcomes:
      - if: network.lookup-empty same as network.server-name
        failed: '{network.server-name}, which the kubelet''s kubeconfig names, does not resolve here'
      - {if: network.server-name exists, healthy: '{network.server-name} resolves'}
      - {if: network.nameserver-count exists, healthy: 'An address is used, no name'}
    otherwise: {unknown: Not known}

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
    title: Name resolution of the node
    ask: getent hosts $(hostname); cat /etc/hosts /etc/resolv.conf
    run: !file names.sh
    seconds: 12
    kilobytes: 64
    recognise: '^(?:nameserver +[\da-fA-F.:]+|search +\S+|options +(?:ndots|timeout|attempts|rotate|edns0|trust-ad|single-request|use-vc)\b)'
