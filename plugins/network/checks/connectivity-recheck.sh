# Gordian sets PODS (PID ...). A pod that was deleted during the tests has lost its interface.
[ -n "${PODS-}" ] || na no-tests
set -f
for pid in $PODS; do grep -qs eth0: "/proc/$pid/net/dev" || echo "gone $pid yes"; done
listed=yes
saved_rules=$(iptables-save 2>/dev/null) || listed=
legacy_rules=$(grep -qs . /proc/net/ip_tables_names && iptables-legacy-save 2>/dev/null)
# Rules that the node has no tool to list may belong to a NetworkPolicy.
if grep -q '^ *cali' /proc/net/dev; then
  {
    printf '%s\n' "$saved_rules" "$legacy_rules"
    [ ! -d /sys/module/nf_tables ] || nft list tables
  } 2>/dev/null | grep -q cali
else
  have iptables-save
fi || echo 'policy-engine unreadable yes'
# Calico names a policy only in a comment in its chain, which an endpoint calls directly or through a group.
printf '%s\n' "$saved_rules" "$legacy_rules" | awk '
  function policies(chain, depth,    count, called, i, found) {
    if (chain in name) return " " name[chain]
    count = depth < 2 && chain in calls ? split(calls[chain], called, " ") : 0
    for (i = 1; i <= count; i++) found = found policies(called[i], depth + 1)
    return found
  }
  $2 !~ /^cali-([tf](w|h|hfw)|[pg][io])-/ { next }
  { chains[$2] }
  # Each rule of a policy sets a mark, which is followed by a DROP if the rule denies.
  / -j MARK / { rules[$2]++; specific[$2] += / (-[psd]|--match-set) / }
  $NF == "DROP" { denials[$2]++ }
  match($0, /"Policy [^ ]+ (in|e)gress"/) {
    split(substr($0, RSTART), word, " ")
    sub(/knp\.default\./, "", word[2])
    sub(/^default\./, "", word[2])
    name[$2] = word[2]
  }
  $NF ~ /^cali-[pg][io]-/ { calls[$2] = calls[$2] " " $NF }
  END {
    for (chain in chains) if (policies(chain, 0) != "") print "policies", chain policies(chain, 0)
    for (chain in name)
      if (rules[chain] && rules[chain] == denials[chain] && rules[chain] == specific[chain])
        print "denylist", name[chain], "yes"
  }'
# A Service may have been deleted, scaled or rolled out during the tests.
[ -n "$listed" ] || exit 0
{use:connectivity-services}
echo 'services listed yes'
