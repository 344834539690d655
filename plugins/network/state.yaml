state:
  name-files: {kind: file, probe: network.names, perNode: ['*.*.*.*', '*:*'], readBy: {network: ['*']}}
  addresses:
    kind: link
    name: address
    probe: network.addresses
    section: addresses
    pattern: '^\d+: (\S+ +inet6? \S+)'
    unless: 'scope link|temporary|kube-ipvs'
    perNode: ['*']
    readBy: {network: ['removed *']}
    effects: &bridge ['*cni0*']
  mtu:
    kind: link
    name: mtu
    probe: network.addresses
    section: links
    pattern: '^\d+: ([^:@]+).* mtu (\d+)'
    unless: '^\d+: (?:veth|cali|lxc|eni|azv|gke)'
    perNode: ['*']
    readBy: {network: ['changed *']}
    effects: ['added *', 'removed *']
  links: {kind: link, name: link, probe: network.paths, section: links, pattern: '^link-up (\S+) (\S+)', perNode: ['*'], readBy: {network: ['changed *=down']}, effects: ['added *', 'removed *']}
  tunnels:
    kind: link
    name: VXLAN
    probe: connectivity.endpoints
    pattern: '^link \d+: ([^:@]+).* vxlan (id \d+ .*?dstport \d+)'
    perNode: ['*']
    readBy: {network: ['changed *']}
    effects: ['added *', 'removed *']
  routes:
    kind: route
    name: route
    probe: network.addresses
    section: routes
    pattern: '^\s*((?:[a-z]+ )?(?:nexthop|default|[\d.:a-f/]+)(?: via \S+)?(?: dev \S+)?)(?: (.*?))?(?: expires.*| linkdown)? *$'
    unless: ' dev (?:veth|cali|lxc|eni|azv|gke)|proto (?:bird|80)'
    perNode: ['*']
    readBy: {network: ['*']}
    effects: *bridge
  routing-rules: {kind: rule, name: ip rule, probe: network.paths, section: rules, pattern: '^rule (.+)', perNode: ['*'], readBy: {network: ['*']}}
  firewalls: {kind: unit, probe: firewall.services, section: units, pattern: '^firewall-unit (\S+) (\S+)', emptyIfAbsent: true, readBy: {firewall: ['*=active']}}
  # Without the chains that a program keeps up to date.
  iptables-rules:
    kind: rule
    name: iptables
    probe: firewall.rules
    section: iptables-save
    pattern: &rule '^(?:\[\d+:\d+\] )?(-A .+|:\S+ DROP)'
    unless: &generated 'KUBE-|CNI-|cali[-:]|CILIUM|FLANNEL-|f2b-|-A DOCKER '
    heading: &table ['^\*(\w+)', '-t \1 ']
    perNode: ['*']
    # What lets more through cannot break a path.
    readBy: &restricting
      firewall: ['added *DROP*', 'added *REJECT*', 'added *NAT *', 'added *REDIRECT*', 'added *NOTRACK*', 'added *--notrack*', 'removed *ACCEPT*', 'removed *MASQUERADE*', 'removed *NAT *']
  ip6tables-rules:
    kind: rule
    name: ip6tables
    probe: firewall.rules
    section: ip6tables-save
    pattern: *rule
    unless: *generated
    heading: *table
    perNode: ['*']
    readBy: *restricting
  iptables-legacy-rules:
    kind: rule
    name: iptables-legacy
    probe: firewall.rules
    section: iptables-legacy-save
    emptyIfAbsent: true
    pattern: *rule
    unless: *generated
    heading: *table
    perNode: ['*']
    readBy: *restricting
  # Without the tables of iptables-nft, and of programs that keep them up to date. A rule is named by what it matches.
  nftables-rules:
    kind: rule
    name: nftables
    probe: firewall.rules
    section: nft
    pattern: '^\s+((?:[^"]|"[^"]*")*?)(?:counter (?:packets \d+ bytes \d+ )?)?\b(accept|drop|notrack|(?:reject|masquerade|redirect|jump|goto|[sd]nat(?: ip6?)? to)\b[^;{}"]*?)(?: comment ".*")?;?$'
    heading: ['^table (\S+ \S+) \{', '\1 ', '^\s+chain (\S+) \{', '\1 ']
    unless: '^(?:ip6? (?:filter|nat|mangle|raw|security) \S*[A-Z-]|\S+ (?:kube-|calico|cni_|cilium|flannel|f2b-|firewalld ))'
    perNode: ['*']
    readBy:
      firewall: ['added *=drop*', 'added *=reject*', 'added *=?nat*', 'added *=redirect*', 'added *=notrack*', 'changed *=drop*', 'changed *=reject*', 'removed *=accept*', 'removed *=masquerade*', 'removed *=?nat*']
