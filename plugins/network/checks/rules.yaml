checks:
  firewall.forwarding:
    component: firewall
    title: Pod traffic forwarding
    outcomes:
      - if: firewall.forward-drops exists
        degraded: 'Forwarded packets are dropped, and no CNI rule allows pod traffic: {firewall.forward-drops}'
    otherwise: {healthy: No firewall rule drops forwarded pod traffic}

  firewall.tables:
    component: firewall
    title: iptables table compatibility
    outcomes:
      - if: firewall.incompatible-table exists
        degraded: 'Table {firewall.incompatible-table} contains native nft rules: iptables cannot read it'
    otherwise: {healthy: 'No tables incompatible with iptables detected'}

facts:
  firewall.blocks: {type: text, from: [firewall.rules]}
  firewall.blocks-outgoing: {type: text, from: [firewall.rules]}
  firewall.forward-drops: {type: text, from: [firewall.rules]}
  # A network from which everything is accepted, other than a default pod or Service CIDR.
  firewall.trusted-source: {type: text, from: [firewall.rules]}
  # For each base chain of iptables and nftables. False if it drops every new connection, whatever its addresses.
  firewall.forwards-pods: {type: bool, from: [firewall.rules]}
  firewall.incompatible-table:
    type: text
    from: [firewall.rules]
    pattern: '[Tt]able [`''](?P<value>\w+)'' is incompatible'
  firewall.service-rules: {type: int, from: [firewall.rules], pattern: '^# service-rules (?P<value>\d+)'}

probes:
  firewall.rules:
    component: firewall
    writer: root
    title: Firewall rules
    ask: iptables-save; nft list ruleset
    run: !file rules.sh
    seconds: 10
    kilobytes: 1024
    privilege: root
    anyOf: [iptables-save, nft, iptables-nft-save, iptables-legacy-save]
    recognize: '^(\[\d+:\d+\] )?-A [A-Za-z0-9_-]+ .*-j |^:[A-Z]+ (ACCEPT|DROP) \[|^\*(filter|nat|mangle|raw)$|^(?:table [a-z6]+|\s+(?:chain|set|map)) \S+ \{(?: # .*)?$'
