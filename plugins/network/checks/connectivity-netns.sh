# Gordian sets PODS (PID ...).
[ -z "$ROOT" ] || na recorded-node
# Runs a command in the network namespace of $pid; 0 is the node's.
inside() { if [ "$pid" = 0 ]; then "$@"; else nsenter -t "$pid" -n "$@"; fi; }
# Listing rules or policies would load their kernel module.
is_loaded() {
  set -- "$2" /lib/modules/*/kernel/net/"$1"/"$2".ko*
  [ ! -e "$2" ] || [ -d "/sys/module/$1" ]
}
# nft also lists the chains of iptables-nft, in an incomplete translation. Those are left out.
backend=$(iptables-save -V 2>/dev/null)
rulesets() {
  {
    echo 'tool iptables'
    inside iptables-save "$@"
    echo 'tool ip6tables'
    inside ip6tables-save "$@"
    if inside grep -q . /proc/net/ip_tables_names; then
      echo 'tool iptables-legacy'
      inside iptables-legacy-save "$@"
    fi
    if is_loaded netfilter nf_tables; then
      echo 'tool nftables'
      inside nft list ruleset
    fi
  } | awk -v backend="$backend" '
    /^tool / { family = $2 == "ip6tables" ? "ip6" : "ip"; hidden = $2 == "iptables-legacy" && legacy }
    /^tool / { legacy = $2 == "iptables-legacy" || backend !~ /nf_tables/ }
    /^\*/ { table = family " " substr($1, 2) }
    /^:/ && !legacy { listed[table, substr($1, 2)] = 1 }
    $1 == "table" { table = $2 " " $3; hidden = 0 }
    $1 == "chain" { hidden = (table, $2) in listed }
    !hidden && NF && !/^#|^:[^ ]* - /'
}
