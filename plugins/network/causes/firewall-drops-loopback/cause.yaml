cause: firewall-drops-loopback
component: firewall
title: Firewall drops loopback traffic
sentence: 'Connections to 127.0.0.1 time out on {node}: no firewall rule allows loopback traffic'
object: {rule: '{firewall.catch-all}'}
messages:
  - 'dial tcp 127.0.0.1:...: i/o timeout'
why: >-
  Node components communicate over 127.0.0.1, using ports that are not in the Kubernetes list of required ports. If nothing listens on a loopback
  port, the connection is refused immediately, so a timeout points to the firewall.
impact: Connections between components over 127.0.0.1 time out, including local health checks.
diagnosis: >-
  The connection to the kubelet health endpoint on 127.0.0.1 times out, and the firewall has a catch-all DROP rule or
  policy.
proof:
  all:
    # Not "Operation timed out", which curl reports after connecting.
    - 'kubelet.healthz matches "Connection timed out after|Failed to connect to 127[.]0[.]0[.]1 .*(?:Timeout was reached|timed out)"'
    - firewall.catch-all exists
supports:
  - strong: firewall.catch-all exists and kubelet.healthz matches "Connection timed out after"
prior: 0.4
explains: [firewall, kubelet]
decidedBy: [firewall.rules, kubelet.healthz]
steps:
  - text: Check the DROP rule and its counter.
    command: 'iptables-save -c -t filter | grep -v KUBE-'
  - text: >-
      Allow loopback (lo) traffic at the top of the INPUT chain, and persist this in the tool that manages the rules. To
      roll back: delete the rule with iptables -D.
    command: 'iptables -I INPUT 1 -i lo -j ACCEPT'
sources:
  - https://kubernetes.io/docs/reference/networking/ports-and-protocols/

facts:
  firewall.catch-all:
    type: text
    from: [firewall.rules]
    title: Catch-all DROP rule
    pattern: '^(?:\[[1-9]\d*:\d+\] |:)(?P<value>-A \S+ (?:-p tcp )?-j DROP$|INPUT DROP)'
