fixes:
  replace-tunnel-entries:
    causes: [vxlan-peer-entry-stale]
    title: Correct the neighbor and FDB entries for the other nodes
    effect: 'Not persistent: the CNI agent can overwrite the entries. If the fault returns, restart the agent on both nodes.'
    risk: low
    actions:
      - text: Back up the entries, and replace them with the addresses that the other nodes have now.
        guarded: true
        run: |
          echo {connectivity.tunnel-entries} | tr + '\n' | while IFS='=' read -r link gateway mac peer; do
            old_mac=$(ip neigh show to "$gateway" dev "$link" nud permanent | awk '{ print $3 }')
            old_peer=$(bridge fdb show dev "$link" | awk -v mac="$mac" '$1 == mac && $2 == "dst" { print $3 }')
            echo "$link $gateway $mac ${old_mac:-none} ${old_peer:-none}" >>"$KEEP/entries" &&
              bridge fdb replace "$mac" dev "$link" dst "$peer" self permanent &&
              ip neigh replace "$gateway" lladdr "$mac" dev "$link" nud permanent || exit
          done
        undo: |
          [ -e "$KEEP/entries" ] || exit 0
          while read -r link gateway mac old_mac old_peer; do
            ip neigh del "$gateway" dev "$link"
            bridge fdb del "$mac" dev "$link" self
            [ "$old_mac" = none ] || ip neigh replace "$gateway" lladdr "$old_mac" dev "$link" nud permanent || exit
            [ "$old_peer" = none ] || bridge fdb replace "$mac" dev "$link" dst "$old_peer" self permanent || exit
          done <"$KEEP/entries"
    verify: pods-reach-peers
