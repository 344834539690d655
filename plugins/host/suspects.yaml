# Suspects when no error gives a cause: app/diagnose/hypotheses/tracing.cpp decides which of these lines relate to a failure.
errors:
  changed-before:
    order: 85
    kind: difference
    in: [host.changes, kube-proxy.config]
    line: '^(?P<object>\d\S+Z changed /.+)'
    title: 'A file that {component} reads was changed just before the failure'
    why: >-
      No error message explains the failure. The last thing that changed before the failure was this file's contents,
      permissions or owner.
    steps:
      - text: Compare the file with a backup or with the same file on another node, and roll back the change.
    sources: ['https://kubernetes.io/docs/tasks/debug/debug-cluster/']

  # Most nodes have tuned sysctls, and there are no defaults to compare with. So a setting is a suspect only if it can stop
  # traffic: it selects or filters packets, or it is a limit far below the kernel's own.
  sysctl-differs:
    order: 80
    kind: difference
    in: [network.paths]
    line: '^(?P<object>net[./]\S*(?:forward|bridge-nf-|rp_filter|_port|_ttl|hop_limit|arp|disable_|echo_ignore|route_localnet|accept_|src_valid|pmtu|tcp_(?:ecn|loose|abort))\S* *=.*|net[./]\S*(?:somaxconn|backlog|retries\d?|timeout\w*|thresh\d) *= *\d{1,2}\s*$|net[./]\S*(?:mem(?:_max|_default)?|conntrack_max) *= *\d{1,4}(?:\s+\d{1,4})*\s*$)'
    unless:
      - '.*(?:bridge-nf-call-\w+|ip_forward|forwarding) *= *1\s*$'
      - '.*(?:accept_(?:redirects|source_route) *= *0|(?:retries\d?|timeout\w*) *= *(?:[3-9]|\d\d)|echo_ignore_broadcasts *= *1)\s*$'
    title: A network sysctl was changed on {node} before the failure
    why: >-
      The sysctl file changed in the last 24 hours. The setting affects every connection on the node and is not required by Kubernetes.
    steps:
      - text: Remove the setting from its sysctl file, and restore the previous value with sysctl -w.
    sources: ['https://docs.kernel.org/networking/ip-sysctl.html']

  rule-in-the-way:
    order: 80
    kind: endpoint
    in: [firewall.rules]
    line: '^(?:\[\d+:\d+\] )?(?P<object>-A \S+ .*-j (?:DROP|REJECT|[DS]NAT|NFQUEUE|REDIRECT|TPROXY)\b.*|(?:ip6?|tcp|udp|meta|iif\w*|oif\w*|th) .*\b(?:drop|reject|dport .*(?:dnat|redirect))\b.*)'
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
    line: '^(?:way )?(?P<object>rule \d+:\s.*|(?:blackhole|unreachable|prohibit|throw) \S+.*|(?:local )?[\d.]+ (?:via|dev) .*|[\d.]+ .*lladdr .*PERMANENT)'
    unless: 'lookup (?:local|main|default)\s*$|proto (?:kernel|dhcp|bird|80)|^[\d.]+ dev (?:cali|vxlan\S*\.calico|lxc|flannel)'
    title: A route on {node} drops or misroutes the traffic
    object: {route: '{object}'}
    why: A route, routing rule or static neighbor entry matches the exact address or port that is unreachable.
    steps:
      - text: Find out what added the route, routing rule or neighbor entry, then delete that entry.
        command: 'ip rule; ip route show table all; ip neigh show nud permanent'
    sources: ['https://man7.org/linux/man-pages/man8/ip-rule.8.html']
