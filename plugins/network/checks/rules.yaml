checks:
  firewall.forwarding:
    component: firewall
    title: Forwarding of pod traffic
    outcomes:
      - if: firewall.forward-drops exists
        degraded: 'Forwarded packets are dropped, and no network plugin allows those of pods: {firewall.forward-drops}'
    otherwise: {healthy: Nothing drops it}

  firewall.tables:
    component: firewall
    title: iptables can read its tables
    outcomes:
      - if: firewall.incompatible-table exists
        degraded: 'Rules of nft stand in table {firewall.incompatible-table}: iptables cannot read it'
    otherwise: {healthy: It can}

facts:
  firewall.blocks: {type: text, from: [firewall.rules]}
  firewall.blocks-outgoing: {type: text, from: [firewall.rules]}
  firewall.forward-drops: {type: text, from: [firewall.rules]}
  firewall.incompatible-table:
    type: text
    from: [firewall.rules]
    pattern: '[Tt]able [`''](?P<value>\w+)'' is incompatible'
  firewall.policy: {type: text, from: [firewall.rules]}
  firewall.service-rules: {type: int, from: [firewall.rules], pattern: '^# service-rules (?P<value>\d+)'}

probes:
  firewall.rules:
    component: firewall
    writer: root
    title: Packet filter rules
    ask: iptables-save; nft list ruleset
    run: !file rules.sh
    seconds: 10
    kilobytes: 1024
    rights: root
    anyOf: [iptables-save, nft, iptables-nft-save, iptables-legacy-save]
    recognise: ^(\[\d+:\d+\] )?-A [A-Za-z0-9_-]+ .*-j |^:[A-Z]+ (ACCEPT|DROP) \[|^\*(filter|nat|mangle|raw)$
