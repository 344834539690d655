# Service rules can number in the tens of thousands, so only a summary of them leaves the node.
rules() {
  exec awk -v flows="$ROOT/proc/net/nf_conntrack" '
    /-A KUBE-SERVICES .* cluster IP/ {
      portals++
      if (/ -d [0-9.]+\/32 -p udp /) { udp["dst=" substr($5, 1, length($5) - 3), "dport=" $(NF - 2)]; tracked = 1 }
    }
    /-A KUBE-SEP-.* --to-destination / { backend[$NF]; if (/"kube-system\/kube-dns:dns"/) dns = dns " " $NF }
    /-A KUBE-(SVC|SEP|FW|EXT|XLB|SERVICES|NODEPORTS)[- ]/ { n++; next }
    /^#/ && !/incompatible/ { next }
    { print }
    END {
      print "# service-rules " n + 0
      if (n) print "# cluster-ips " portals + 0
      if (dns) print "# dns-backends" dns
      # An unanswered flow expires after 30 s, so one with 25 s left is still in use.
      while (tracked && ++seen < 20000 && (getline < flows) > 0) {
        gsub(/ (packets|bytes)=[0-9]+/, ""); to = substr($11, 5) ":" substr($13, 7)
        if ($3 == "udp" && $5 >= 25 && $10 == "[UNREPLIED]" && ($7, $9) in udp && !(to in backend)) {
          print "# stale-flow", substr($7, 5), to
          break
        }
      }
      if (seen == 20000) print "# flows-read", seen
    }'
}
read -r release 2>/dev/null <"$ROOT/proc/sys/kernel/osrelease" || release=$(uname -r)
set -- "$ROOT/lib/modules/$release/kernel/net/netfilter/"nf_tables.ko*
asleep=
[ -e "$1" ] && ! grep -q '^nf_tables ' "$ROOT/proc/modules" 2>/dev/null && asleep=1
dormant() { [ -n "$asleep" ]; }
recall v iptables -V
case "$v" in *nf_tables*) dormant && v=none ;; esac
for t in iptables ip6tables; do
  [ "$v" != none ] && have "$t-save" && {
    section "$t-save"
    recall version "$t" -V
    printf '# version %s\n' "$version"
    "$t-save" -c 2>/dev/null | rules
  }
done
case "$v" in
*nf_tables* | none) have iptables-legacy-save && read -r _ 2>/dev/null <"$ROOT/proc/net/ip_tables_names" && {
  section iptables-legacy-save
  iptables-legacy-save -c 2>/dev/null | rules
} ;;
'') ;; # which kind iptables-save has shown is not known
*) have iptables-nft-save && ! dormant && {
  section iptables-nft-save
  iptables-nft-save -c 2>/dev/null | rules
} ;;
esac
# The chains of each Service and pod, and the maps that lead to them, would crowd out the host's own tables.
have nft && {
  section nft
  dormant || { nft list ruleset 2>/dev/null || [ $? -lt 128 ] || incomplete failed nft; } | awk '
    $1 == "table" { proxy = $3 == "kube-proxy" }
    /^\t(set|map) / { skips = proxy }
    /^\tchain / { skips = $2 ~ /^(KUBE-(SV[CL]|SEP|FW|EXT|XLB)|cali)-/ ||
      (proxy && $2 ~ /^(service|endpoint|external|firewall)-/) }
    !skips && NF && !/(jump|goto) (KUBE|cali)-/
    /^\t}/ { skips = 0 }'
}
:
