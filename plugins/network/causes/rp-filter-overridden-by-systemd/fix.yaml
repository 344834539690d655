fixes:
  disable-pod-rp-filter:
    causes: [rp-filter-overridden-by-systemd]
    if: network.pod-rp-filter[*] at least 1
    title: Disable rp_filter on pod interfaces now and at boot
    effect: No workloads are interrupted; Cilium checks for IP spoofing itself.
    risk: low
    actions:
      - text: Disable rp_filter on the existing pod interfaces.
        targets: cd /proc/sys/net/ipv4/conf && grep -slvx 0 lxc*/rp_filter cilium_*/rp_filter | cut -d / -f 1
        run: |
          cd /proc/sys/net/ipv4/conf || exit
          for each in $TARGETS; do
            [ ! -e "$each/rp_filter" ] || { echo "$each $(cat "$each/rp_filter")" >>"$KEEP/rp-filter" && echo 0 >"$each/rp_filter"; } || exit
          done
        undo: |
          [ -e "$KEEP/rp-filter" ] || exit 0
          cd /proc/sys/net/ipv4/conf || exit
          while read -r each was; do [ ! -e "$each/rp_filter" ] || echo "$was" >"$each/rp_filter" || exit; done <"$KEEP/rp-filter"
      # udev applies it to each new interface. Restarting systemd-sysctl would also reset every other setting.
      - place: /etc/sysctl.d/99-gordian-rp-filter.conf
        content: |
          net.ipv4.conf.lxc*.rp_filter = 0
          net.ipv4.conf.cilium_*.rp_filter = 0
        text: Override the systemd rp_filter default for new interfaces.
    verify:
      command: '! cat /proc/sys/net/ipv4/conf/lxc*/rp_filter /proc/sys/net/ipv4/conf/cilium_*/rp_filter 2>/dev/null | grep -q -v ''^0$'''
      says: rp_filter is off on all pod interfaces
      stable: 10
      within: 30
