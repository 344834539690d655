cause: hostport-rules-flushed
component: cni
title: 'hostPort rules were flushed, usually by a firewall reload'
sentence: 'A pod on {node} uses hostPort {cni.host-port}, but the CNI-HOSTPORT-DNAT rules are missing'
object: {rule: -j CNI-HOSTPORT-DNAT, in: nat PREROUTING, actual: missing, expected: present}
why: 'The portmap plugin writes its rules once, when the pod starts. Unlike Service rules, they are never restored.'
impact: Pods are unreachable on their host ports.
diagnosis: The NAT rules for a pod's hostPort are missing.
proof: check cni.host-ports is failed
prior: 0.3
explains: [cni.host-ports]
decidedBy: [firewall.rules]
steps:
  - text: 'Recreate the pods that use a hostPort, and stop the firewall from flushing the nat table.'
    command: 'kubectl -n {your.namespace} delete pod {your.pod}'
    risk: 'The pod restarts.'
sources: ['https://www.cni.dev/plugins/current/meta/portmap/']

checks:
  cni.host-ports:
    component: cni
    title: 'hostPort rules'
    outcomes:
      - {if: cni.host-port exists and firewall.host-port-hook exists, healthy: 'hostPort rules exist'}
      - if:
          all:
            - cni.host-port exists and cni.plugin-types is portmap
            - firewall.service-rules exists and firewall.host-port-hook does not exist
            # In cases of version 1.0.0, the list is cut at this length.
            - not firewall.nft-lines is 3000
        failed: 'A pod on {node} uses hostPort {cni.host-port}, but the CNI-HOSTPORT-DNAT rules are missing'
    otherwise: {unknown: 'No hostPort detected'}

facts:
  cni.host-port: {type: text, from: [cni.state], pattern: '^host-port (?P<value>[1-9]\d*)$'}
  firewall.host-port-hook: {type: text, from: [firewall.rules], pattern: '(?:-A PREROUTING .*-j|^table ip6?) (?P<value>CNI-HOSTPORT-DNAT|cni_hostport)'}
