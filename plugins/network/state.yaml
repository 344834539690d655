state:
  name-files: {kind: file, probe: network.names, perNode: ['*.*.*.*', '*:*']}
  addresses:
    kind: link
    name: address
    probe: network.addresses
    section: addresses
    pattern: '^\d+: (\S+ +inet6? \S+)'
    unless: 'scope link|temporary|kube-ipvs'
    perNode: ['*']
  mtu:
    kind: link
    name: mtu
    probe: network.addresses
    section: links
    pattern: '^\d+: ([^:@]+).* mtu (\d+)'
    unless: '^\d+: (?:veth|cali|lxc|eni|azv|gke)'
    perNode: ['*']
  routes:
    kind: route
    name: route
    probe: network.addresses
    section: routes
    pattern: '^\s*((?:[a-z]+ )?(?:nexthop|default|[\d.:a-f/]+)(?: via \S+)?(?: dev \S+)?)(?: (.*?))?(?: expires.*| linkdown)? *$'
    unless: ' dev (?:veth|cali|lxc|eni|azv|gke)|proto (?:bird|80)'
    perNode: ['*']
  routing-rules: {kind: rule, name: ip rule, probe: network.paths, section: rules, pattern: '^rule (.+)', perNode: ['*']}
  firewalls: {kind: unit, probe: firewall.services, section: units, pattern: '^firewall-unit (\S+) (\S+)'}
  # Without the chains that a program keeps up to date.
  iptables-rules:
    kind: rule
    name: iptables
    probe: firewall.rules
    section: iptables-save
    pattern: &rule '^(?:\[\d+:\d+\] )?(-A .+|:\S+ DROP)'
    unless: &generated 'KUBE-|CNI-|cali[-:]|CILIUM|FLANNEL-|f2b-|-A DOCKER '
    perNode: ['*']
  ip6tables-rules:
    kind: rule
    name: ip6tables
    probe: firewall.rules
    section: ip6tables-save
    pattern: *rule
    unless: *generated
    perNode: ['*']
  iptables-legacy-rules:
    kind: rule
    name: iptables-legacy
    probe: firewall.rules
    section: iptables-legacy-save
    pattern: *rule
    unless: *generated
    perNode: ['*']
