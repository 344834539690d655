fixes:
  remove-stale-bridge-addresses:
    causes: [stale-cni-bridge]
    if: cni.bridge-address[cni0] exists or network.address[cni0] exists
    title: Remove stale IP addresses from the cni0 bridge
    effect: >-
      The bridge gets the correct address when the next pod starts. Pods with addresses from the old CIDR lose their
      gateway until they are recreated.
    risk: moderate
    interrupts: [cni]
    actions:
      - run: ip -4 addr flush dev cni0
        was: 'ip -4 -o addr show dev cni0 | awk ''{ printf "%s%s;", $4, ($5 == "brd" ? " brd " $6 : "") }'''
        undo: ip -4 addr flush dev cni0; IFS=';'; for each in $WAS; do IFS=' '; ip addr add $each dev cni0 || exit; IFS=';'; done
        check: '[ -e /sys/class/net/cni0/bridge ]'
        text: Remove the IPv4 addresses from cni0.
    verify: network-serves
