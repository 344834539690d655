# Suspects when no error gives a cause: app/diagnose/hypotheses/tracing.cpp decides which of these lines relate to a failure.
signatures:
  rule-in-the-way:
    order: 80
    kind: endpoint
    in: [firewall.rules]
    pattern: '^(?:\[\d+:\d+\] )?(?P<object>-A \S+ .*-j (?:DROP|REJECT|[DS]NAT|NFQUEUE|REDIRECT|TPROXY)\b.*|(?:ip6?|tcp|udp|meta|iif\w*|oif\w*|th) .*\b(?:drop|reject|dport .*(?:dnat|redirect))\b.*)'
    unless: '^\[0:0\]|packets 0 |-A (?:KUBE|CNI|cali|CILIUM|FLANNEL|DOCKER|WEAVE)|! (?:--|-p|-[io] [^l])|(?:port|state|mark|proto\w*) !='
    title: A firewall rule on {node} blocks or redirects the connection
    object: {rule: '{object}'}
    why: 'The firewall rule is not managed by Kubernetes. It matches the unreachable address or port, or refers to an IP set.'
    steps:
      - text: 'If the firewall rule''s packet counter is increasing, delete the rule from both the running and saved configuration.'
        command: 'iptables-save -c | grep -v KUBE-; nft list ruleset'
    sources: ['https://kubernetes.io/docs/reference/networking/ports-and-protocols/']

  route-in-the-way:
    order: 80
    kind: endpoint
    in: [network.paths, network.addresses, network.connect]
    pattern: '^(?:way )?(?P<object>rule \d+:\s.*|(?:blackhole|unreachable|prohibit|throw) \S+.*|(?:local )?[\d.]+ (?:via|dev) .*|[\d.]+ .*lladdr .*PERMANENT)'
    unless: 'lookup (?:local|main|default)\s*$|proto (?:kernel|dhcp|bird|80)|^[\d.]+ dev (?:cali|vxlan\S*\.calico|lxc|flannel)'
    title: A route on {node} drops or misroutes the traffic
    object: {route: '{object}'}
    why: A route, routing rule or static neighbor entry matches the exact address or port that is unreachable.
    steps:
      - text: Find out what added the route, routing rule or neighbor entry, then delete that entry.
        command: 'ip rule; ip route show table all; ip neigh show nud permanent'
    sources: ['https://man7.org/linux/man-pages/man8/ip-rule.8.html']
