fixes:
  disable-checksum-offload:
    causes: [vxlan-tx-checksum-offload]
    if: network.mtu[flannel.1] exists or network.mtu[vxlan.calico] exists
    title: Disable checksum offload on the VXLAN interface, now and at boot
    effect: 'CPU usage rises slightly; traffic is not interrupted.'
    workaround: The kernel or driver still computes wrong checksums; the repair is to update it.
    risk: low
    actions:
      - {use: disable-tx-checksum, with: {link: flannel.1}, if: 'network.mtu[flannel.1] exists'}
      - {use: disable-tx-checksum, with: {link: vxlan.calico}, if: 'network.mtu[vxlan.calico] exists'}
    verify:
      command: |
        for link in flannel.1 vxlan.calico; do
          [ ! -e /sys/class/net/$link ] || ethtool -k $link | grep -q 'tx-checksum-ip-generic: off' || exit
        done
      says: checksum offload remains off
      stable: 10
      within: 30
