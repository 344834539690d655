cause: native-nft-rules-break-iptables-nft
component: firewall
title: Incompatible nft rules in tables managed by iptables
sentence: 'iptables on {node} cannot read table {firewall.incompatible-table}: it contains native nft rules'
object:
  - {rule: 'table {firewall.incompatible-table}', in: nftables}
  - {program: nft}
messages:
  - 'table ... is incompatible, use ''nft'' tool'
  - 'iptables-save failed because there are incompatible nft rules in the table'
why: >-
  iptables (nf_tables) stores its rules in the filter, nat and mangle tables. If something else (a VPN, nftables.conf, a
  newer iptables release) adds rules there that it cannot parse, iptables rejects the whole table, and Felix or
  kube-proxy can no longer write rules.
impact: kube-proxy or Felix cannot update rules, so Service or NetworkPolicy changes do not take effect on the node.
diagnosis: iptables reports that a table is incompatible and cannot list its rules.
proof: firewall.incompatible-table exists
supports:
  - strong: seen firewall.log.incompatible-table
  - strong: firewall.incompatible-table exists
prior: 0.2
explains: [felix, cni, kube-proxy]
decidedBy: [firewall.rules, cni.agent-log]
steps:
  - text: Find the nft rules that iptables cannot read, and note their handles.
    command: nft -a list table ip filter; nft -a list table ip nat
  - text: Back up the nft ruleset.
    command: nft list ruleset > /root/ruleset.nft
  - text: 'Move the native nft rules to a separate table (for example, "table inet mine") by editing the file or tool that creates them.'
    command: grep -rn 'table ip filter\|table ip nat' /etc/nftables.conf /etc/nftables.d 2>/dev/null
    risk: Saving the file does not change the active rules
  - text: Delete each native nft rule by its handle.
    command: nft delete rule ip filter INPUT handle {your.handle}
    risk: 'Do not run "nft flush": it also removes the cluster rules. To roll back: re-add the rules from the backup'
  - text: Verify that iptables can read its tables; kube-proxy then syncs the remaining rules within 30 seconds.
    command: iptables-save >/dev/null && iptables-save | grep -c KUBE-SVC
sources:
  - https://docs.tigera.io/calico/latest/reference/felix/configuration
  - https://wiki.nftables.org/wiki-nftables/index.php/Legacy_xtables_tools
