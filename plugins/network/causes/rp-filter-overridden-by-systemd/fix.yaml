fixes:
  disable-pod-rp-filter:
    causes: [rp-filter-overridden-by-systemd]
    if: network.pod-rp-filter[*] at least 1
    title: Disable rp_filter on pod interfaces now and at boot
    effect: No workloads are interrupted; Cilium checks for IP spoofing itself.
    risk: low
    actions:
      - run: |
          cd /proc/sys/net/ipv4/conf || exit
          for each in lxc* cilium_*; do [ ! -e "$each/rp_filter" ] || echo "$each $(cat "$each/rp_filter")"; done >"$KEEP/rp-filter"
          while read -r each was; do echo 0 >"$each/rp_filter" || exit; done <"$KEEP/rp-filter"
        text: Back up the current values and disable rp_filter on existing pod interfaces.
        undo: |
          cd /proc/sys/net/ipv4/conf || exit
          while read -r each was; do [ ! -e "$each/rp_filter" ] || echo "$was" >"$each/rp_filter" || exit; done <"$KEEP/rp-filter"
      - place: /etc/sysctl.d/99-gordian-rp-filter.conf
        content: |
          net.ipv4.conf.lxc*.rp_filter = 0
          net.ipv4.conf.cilium_*.rp_filter = 0
        text: Override the systemd rp_filter default for new interfaces.
      - unit: systemd-sysctl
        do: restart
        text: Apply the sysctl override with systemd.
    verify:
      command: '! cat /proc/sys/net/ipv4/conf/lxc*/rp_filter /proc/sys/net/ipv4/conf/cilium_*/rp_filter 2>/dev/null | grep -q -v ''^0$'''
      says: rp_filter is off on all pod interfaces
      stable: 10
      within: 30
