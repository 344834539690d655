fixes:
  reverse-path-filter-strict:
    causes: [rp-filter-loose-felix-fatal]
    title: Set rp_filter to strict now and at boot
    effect: Asymmetrically routed packets are dropped.
    risk: moderate
    actions:
      - {use: set-sysctl, with: {name: net.ipv4.conf.all.rp_filter, value: '1'}}
    verify:
      command: '[ "$(sysctl -n net.ipv4.conf.all.rp_filter)" = 1 ]'
      says: rp_filter remains 1
      stable: 10
      within: 30
