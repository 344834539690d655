cause: udp-conntrack-stale
component: kube-proxy
title: 'Stale conntrack entry blackholes UDP traffic to a Service'
sentence: 'A stale conntrack entry on {node} sends UDP traffic for Service {subject} to a former endpoint'
object: {resource: conntrack, actual: '{subject} → {kube-proxy.stale-flow}'}
why: 'A client that keeps its source port refreshes the entry with every packet. New connections work.'
impact: UDP clients that keep their source port get no replies.
diagnosis: A UDP conntrack entry does not lead to a current Service endpoint.
proof: kube-proxy.stale-flow exists and check kube-proxy.udp-flows is failed
supports:
  - moderate: seen kube-proxy.text.udp-flows
prior: 0.2
explains: [kube-proxy.udp-flows]
decidedBy: [firewall.rules]
steps:
  - text: 'Delete the UDP conntrack entries of the Service. If they return, upgrade kube-proxy.'
    command: 'conntrack -D -p udp --orig-dst {subject}'
    risk: 'Active UDP flows may move to another endpoint.'
sources: ['https://github.com/kubernetes/kubernetes/issues/125467']

checks:
  kube-proxy.udp-flows:
    component: kube-proxy
    title: 'UDP flows to Services'
    outcomes:
      # If new flows fail too, the entry is a consequence.
      - if: kube-proxy.stale-flow exists and kube-proxy.mode is iptables and connectivity.passed[dns-service] exists and connectivity.failed[dns-service] does not exist
        failed: 'A stale conntrack entry on {node} sends UDP traffic for Service {subject} to {kube-proxy.stale-flow}, which is not an endpoint'
      - {if: kube-proxy.flows-read exists, unknown: 'Only the first {kube-proxy.flows-read} conntrack entries were searched for stale UDP flows'}
      - {if: kube-proxy.cluster-ips exists and kube-proxy.stale-flow does not exist, healthy: 'No stale UDP flows detected'}
    otherwise: {unknown: 'No data on UDP flows'}

facts:
  kube-proxy.stale-flow: {type: text, from: [firewall.rules], pattern: '^# stale-flow (?P<subject>\S+) (?P<value>\S+)'}
  kube-proxy.flows-read: {type: int, from: [firewall.rules], pattern: '^# flows-read (?P<value>\d+)'}
