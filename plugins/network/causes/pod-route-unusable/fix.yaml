fixes:
  remove-discarding-routes:
    causes: [pod-route-unusable]
    title: Remove the routes that discard traffic to pods on other nodes
    effect: Make sure that nobody added the routes to isolate these pods. They return if a network configuration or a routing daemon sets them.
    risk: high
    actions:
      - text: Back up and remove the blackhole, unreachable or prohibit routes for {connectivity.discarded-ranges}.
        # Calico keeps a blackhole route for each block of the node's own pods.
        check: |
          for range in $(echo {connectivity.discarded-ranges} | tr + ' '); do
            ip route show exact "$range" | grep -qE '^(blackhole|unreachable|prohibit) ' || { echo "$range is not in the main table"; exit 1; }
            ! ip route show root "$range" scope link | grep -q ' dev ' || { echo "$range is in use on this node"; exit 1; }
          done
        guarded: true
        run: |
          for range in $(echo {connectivity.discarded-ranges} | tr + ' '); do
            for kind in blackhole unreachable prohibit; do
              ip route show exact "$range" | grep "^$kind " >>"$KEEP/routes" || continue
              ip route flush exact "$range" type "$kind" || exit
            done
          done
        undo: |
          [ -e "$KEEP/routes" ] || exit 0
          while read -r route; do ip route show | grep -qx "$route *" || ip route prepend $route || exit; done <"$KEEP/routes"
    verify: pods-reach-peers
