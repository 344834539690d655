fixes:
  loosen-tunnel-rp-filter:
    causes: [rp-filter-drops-pod-traffic]
    title: Set rp_filter to loose mode on {connectivity.receiving-tunnel}
    effect: Nothing restarts. The setting lasts until the interface is created again.
    workaround: The routes stay asymmetric and the check of source addresses is weaker; the repair is to correct the route to the other node's pods.
    risk: high
    actions:
      # The kernel uses the higher of this value and "all", so other interfaces stay strict.
      - text: Set rp_filter to 2 on the tunnel only.
        risk: Packets from the tunnel are accepted with any routable source address.
        was: sysctl -n net/ipv4/conf/{connectivity.receiving-tunnel}/rp_filter
        run: sysctl -w net/ipv4/conf/{connectivity.receiving-tunnel}/rp_filter=2
        undo: sysctl -e -w "net/ipv4/conf/{connectivity.receiving-tunnel}/rp_filter=$WAS"
    verify: pods-reach-peers
