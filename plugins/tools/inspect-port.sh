: "${TOOL_PORT:?}"
section listeners
ss -lntup "sport = :$TOOL_PORT"
section 'connections by state and address'
ss -Hant "sport = :$TOOL_PORT or dport = :$TOOL_PORT" |
  awk '{ sub(/:[^:]*$/, "", $5); n[$1 " " $5]++ } END { for (key in n) print n[key], key }'
section 'rules that name the port'
{
  iptables-save -c
  nft list ruleset
  ip rule
} 2>/dev/null | grep -w -- "$TOOL_PORT"
exit 0
