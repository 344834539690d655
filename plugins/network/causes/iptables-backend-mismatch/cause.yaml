cause: iptables-backend-mismatch
component: firewall
title: 'iptables backend mismatch: rules in both legacy and nf_tables'
sentence: '{node} has Kubernetes rules in both the legacy and nf_tables backends'
object: {program: iptables}
messages:
  - 'Warning: iptables-legacy tables present, use iptables-legacy to see them'
why: >-
  Since 1.8, iptables has two backends that cannot see each other's rules. The kernel applies both: one may drop what
  the other accepts, and stale Service rules in one override those in the other.
impact: Pod and Service traffic on the node may be dropped or sent to stale endpoints.
diagnosis: Both iptables-legacy-save and iptables-nft-save list Kubernetes rules.
proof: check firewall.backends is degraded
supports:
  - strong: seen firewall.log.legacy-named and seen firewall.log.nft-named
  - moderate: seen firewall.log.first-nft
  - strong: seen firewall.log.legacy-tables
  - strong: check firewall.backends is degraded
  - moderate: seen firewall.log.nft-tool and seen firewall.log.legacy-tool
  - moderate: seen firewall.log.nft-refusal
  - moderate: seen firewall.log.backend-named
  - hint: {all: [seen firewall.log.nft-tool, seen firewall.log.service-timeout or seen firewall.log.dns-timeout]}
  - hint: seen firewall.log.legacy-tool and seen firewall.log.table-missing
contradicts:
  - moderate: seen firewall.log.incompatible-table
prior: 0.2
explains: [cni, kube-proxy]
decidedBy: [firewall.rules]
steps:
  - text: Compare the legacy and nf_tables rule sets.
    command: iptables-legacy-save | grep -c -E 'KUBE|cali'; iptables-nft-save | grep -c -E 'KUBE|cali'
  - text: Switch the node to the iptables backend that kube-proxy and the CNI plugin use.
    command: update-alternatives --set iptables /usr/sbin/iptables-nft
    risk: Node traffic may be interrupted.
  - text: Drain and reboot the node to clear the rules in the unused iptables backend.
    command: systemctl reboot
    risk: The node is down for a few minutes
sources:
  - https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/
  - https://github.com/kubernetes/kubernetes/issues/71305

checks:
  firewall.backends:
    component: firewall
    title: iptables backend
    outcomes:
      - if:
          all:
            - firewall.cluster-rules-in is iptables-save
            - any: [firewall.cluster-rules-in is iptables-legacy-save, firewall.cluster-rules-in is iptables-nft-save]
        degraded: Kubernetes rules exist in both legacy and nf_tables
    otherwise: {healthy: All Kubernetes rules are in one iptables backend}

facts:
  firewall.cluster-rules-in: {type: text, from: [firewall.rules]}

signatures:
  firewall.log.backend-named:
    component: firewall
    health: degraded
    title: The pasted text mentions an iptables backend
    in: [host.units]
    pattern: 'update-alternatives --(?:set|config) ip6?tables|FELIX_IPTABLESBACKEND|iptablesBackend|iptables-wrapper'

  firewall.log.first-nft:
    component: firewall
    health: degraded
    title: iptables 1.8.0 to 1.8.3 uses nf_tables, which older kube-proxy and CNI plugin releases do not support
    in: ['*']
    pattern: iptables(?:-\w+)? v1\.8\.[0-3] \(nf_tables\)

  firewall.log.legacy-named:
    component: firewall
    health: healthy
    title: The pasted text mentions the iptables legacy backend
    in: ['*']
    pattern: \bip6?tables-legacy(?:-save)?\b

  firewall.log.legacy-tool:
    component: firewall
    health: degraded
    title: iptables uses the legacy backend
    in: [host.units]
    pattern: ip6?tables(?:-\w+)? v1\.8\.\d+ \(legacy\)|ip6?tables(?:-\w+)? v1\.(?:4|6)\.\d+|/usr/sbin/ip6?tables-legacy

  firewall.log.nft-named:
    component: firewall
    health: healthy
    title: The pasted text mentions the iptables nf_tables backend
    in: ['*']
    pattern: \bip6?tables-nft\b|\(nf_tables\)

  firewall.log.nft-refusal:
    component: firewall
    health: degraded
    title: The iptables nf_tables backend rejects a rule
    in: ['*']
    pattern: 'ip6?tables(?:-\w+)?(?: v1\.8\.\d+ \(nf_tables\))?:? *(?:line \d+: )?(?:RULE_\w+|CHAIN_\w+|TABLE_\w+) failed \([^)]*\)'

  firewall.log.nft-tool:
    component: firewall
    health: degraded
    title: iptables uses the nf_tables backend
    in: [host.units]
    pattern: ip6?tables(?:-\w+)? v1\.8\.\d+ \(nf_tables\)|/usr/sbin/ip6?tables-nft
