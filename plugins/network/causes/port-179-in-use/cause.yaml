cause: port-179-in-use
component: network
title: BGP port 179 is in use by another process
sentence: '{network.port-owner} on {node} is using port 179, which Calico''s BGP daemon (bird) needs'
object:
  - if: 'network.port-owner[179] matches "^(bgpd|frr|gobgpd?|kube-router|speaker|quagga|exabgp|kube-vip|haproxy|nginx|zebra)"'
    program: '{network.port-owner}'
  - {program: '{seen.process}'}
  - {resource: 179/tcp}
messages:
  - 'Error: No listening socket'
  - 'BIRD is not ready: BGP not established with'
why: >-
  bird uses the host network and listens on TCP 179. If another routing daemon (FRR, MetalLB speaker, kube-router) binds
  the port first, sessions stay down even though no traffic is blocked.
impact: Calico BGP sessions stay down, calico-node does not become Ready, and cross-node pod traffic fails.
diagnosis: >-
  The node runs Calico, but port 179 is held by a process other than bird, such as FRR, the MetalLB speaker or
  kube-router.
proof:
  all:
    - network.port-owner[179] matches "^(bgpd|frr|gobgpd?|kube-router|speaker|quagga|exabgp|kube-vip|haproxy|nginx|zebra)"
    - cni.agent-network is calico
    # With VXLAN, Calico does not need the port.
    - seen network.bgp.port-taken or seen cni.calico.bgp-down
excludedBy:
  any:
    - network.port-owner[179] matches ^bird
    # kube-router is the pod network itself, as with k0s.
    - all: ['network.port-owner[179] is kube-router', cni.config-count at least 1, not cni.network is calico]
supports:
  - strong: seen network.bgp.port-taken
  - strong: seen network.bgp.other-listener
  - moderate: seen network.bgp.other-listener and seen cni.calico.bgp-down
  - strong:
      all:
        - network.port-owner[179] matches "^(bgpd|frr|gobgpd?|kube-router|speaker|quagga|exabgp|kube-vip|haproxy|nginx|zebra)"
        - cni.agent-network is calico
prior: 0.25
explains: [bird, cni]
decidedBy: [network.listeners, cni.agent-log]
steps:
  - text: Find the process listening on port 179.
    command: ss -ltnp 'sport = :179'
  - text: >-
      Stop the daemon that uses port 179, bind it to another address, or change the Calico port (listenPort in BGPConfiguration) on all nodes.
    command: calicoctl get bgpconfiguration default -o yaml
    risk: BGP sessions are re-established; routes are briefly withdrawn
  - text: Verify that the BGP sessions are Established.
    command: calicoctl node status
sources:
  - https://docs.tigera.io/calico/latest/reference/resources/bgpconfig
  - https://github.com/projectcalico/calico/issues/7893

signatures:
  network.bgp.other-listener:
    component: network
    health: degraded
    title: Another process is listening on port 179
    in: [cni.agent-log, calico.*-log, network.listeners]
    pattern: (?:LISTEN|:179\b).{0,80}:179\b.{0,60}(?P<process>bgpd|frr|gobgpd?|kube-router|speaker|metallb|quagga|exabgp|kube-vip|haproxy|nginx|zebra)|(?P<name>bgpd|frr|gobgpd?|kube-router|speaker|exabgp|kube-vip)\b.{0,80}:179\b.{0,20}(?:\(LISTEN\)|LISTEN)?|\*:(?:bgp|179) \(LISTEN\)

  network.bgp.port-taken:
    component: network
    title: BGP port 179 is already in use
    pattern:
      - '(?i:bird\S*: .{0,60}(?:Address (?:already )?in use|cannot (?:open|bind))|BGP\S*.{0,80}[Aa]ddress (?:already )?in use)'
      - 'Error: No listening socket'
      - '(?:listen|bind)\S*.{0,40}:179\b.{0,60}(?:address already in use|in use)'
      - 'Socket error: bind: Address (?:already )?in use'
