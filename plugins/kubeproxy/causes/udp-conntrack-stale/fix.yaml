fixes:
  delete-stale-udp-flows:
    causes: [udp-conntrack-stale]
    if: kube-proxy.stale-flow matches "^[0-9.]+:[0-9]+$"
    title: Delete the stale UDP conntrack entries for {kube-proxy.stale-flow}
    effect: The next packet of each flow goes to a current endpoint. Other flows are not affected.
    risk: low
    actions:
      - text: Save and delete the UDP conntrack entries that lead from {kube-proxy.stale-flow-service} to {kube-proxy.stale-flow}.
        check: command -v conntrack >/dev/null
        irreversible: true
        run: |
          {use:stale-flow-filter}
          conntrack -L "$@" >"$KEEP/flows" || exit
          [ ! -s "$KEEP/flows" ] || conntrack -D "$@"
    verify:
      says: the stale entries do not return
      command: |
        {use:stale-flow-filter}
        flows=$(conntrack -L "$@" 2>/dev/null) && [ -z "$flows" ]
      stable: 5
      within: 20

commands:
  stale-flow-filter:
    run: |
      backend={kube-proxy.stale-flow}
      set -- -p udp --orig-dst {kube-proxy.stale-flow-service} --reply-src "${backend%:*}" --reply-port-src "${backend#*:}"

facts:
  kube-proxy.stale-flow-service: {type: text, from: [firewall.rules], pattern: '^# stale-flow (?P<value>[0-9.]+) '}
