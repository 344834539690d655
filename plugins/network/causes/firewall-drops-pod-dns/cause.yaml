cause: firewall-drops-pod-dns
component: firewall
title: Firewall drops forwarded DNS queries (port 53)
sentence: Firewall drops forwarded DNS queries (port 53)
object:
  - {rule: '{firewall.dns-drop}'}
  - {rule: 53/udp}
messages:
  - 'connection timed out; no servers could be reached'
  - 'read udp ...:53: i/o timeout'
why: 'Queries from pods to CoreDNS go through the node''s forward chain. A rule in that chain blocks port 53, and its counter shows dropped packets.'
impact: DNS lookups from pods time out when they are forwarded through this node.
diagnosis: A rule in the forward chain drops traffic to port 53, and its packet counter is above zero.
supports:
  - strong: check firewall.dns is failed
explains: [coredns]
decidedBy: [firewall.rules]
steps:
  - text: Before the drop rule, add a rule that allows traffic to the pod CIDR on port 53.
    command: 'nft -a list ruleset | grep ''dport 53'''
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/

facts:
  firewall.dns-drop:
    type: text
    from: [firewall.rules]
    # A rule for one interface filters only cluster egress.
    pattern: '(?:hook forward[^}]*\n\s*|^\[[1-9]\d*:\d+\] -A FORWARD )(?P<value>(?:ip [^\n]*)?udp dport 53 counter packets [1-9][^\n]*(?:drop|reject)|(?:(?:! )?-[sd] \S+ )*-p udp -m udp --dport 53 [^\n]*-j (?:DROP|REJECT))'

checks:
  firewall.dns:
    component: firewall
    title: Firewall rules for pod DNS
    outcomes:
      - if: firewall.dns-drop exists and connectivity.passed[dns-service] exists and not connectivity.failed[dns-*] exists
        healthy: 'Pods resolve cluster names'
      - {if: firewall.dns-drop exists, failed: 'DNS queries are dropped: {firewall.dns-drop}'}
    otherwise: {healthy: No firewall rule has dropped DNS queries}
