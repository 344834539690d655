cause: kube-proxy-rules-flushed
component: kube-proxy
title: kube-proxy Service rules were flushed
sentence: 'kube-proxy Service rules are missing on {node}: they were flushed and have not been restored'
object:
  - {if: kube-proxy.mode is nftables, rule: table kube-proxy, in: nftables, actual: missing, expected: present}
  - {rule: KUBE-SERVICES, in: nat, actual: missing, expected: present}
messages:
  - 'dial tcp 10.96.0.1:443: i/o timeout'
why: >-
  A firewall reload, such as "flush ruleset" in nftables.conf, deletes the rules. kube-proxy stays healthy, but no
  Service works until its next full sync.
impact: >-
  Services are unreachable from the node and its pods until the next full sync, although kube-proxy stays Running and
  healthy.
diagnosis: >-
  kube-proxy /healthz returns 200, but iptables has no Service rules (in nftables mode, the kube-proxy table is
  missing).
proof:
  any:
    - check kube-proxy.rules-written is failed and connectivity.failed[*-service] exists
    # Chains for the endpoints remain, but nothing leads to them.
    - all:
        - connectivity.failed[*-service] exists
        - given not kube-proxy.mode in [ipvs, nftables]
        - every kube-proxy.cluster-ips is 0
explains: [kube-proxy, connectivity.api, connectivity.dns, connectivity.services]
supports:
  - strong: check kube-proxy.rules-written is failed
decidedBy: [firewall.rules]
steps:
  - text: Configure the firewall (/etc/nftables.conf) to flush only its own tables, then restart kube-proxy.
    command: 'grep -n flush /etc/nftables.conf'
sources:
  - https://kubernetes.io/docs/reference/networking/virtual-ips/

facts:
  firewall.nft-proxy-tables: {type: int, from: [firewall.rules], section: nft, pattern: '^table ip6? kube-proxy ', count: true}
  firewall.nft-lines: {type: int, from: [firewall.rules], section: nft, pattern: '\n', count: true}
