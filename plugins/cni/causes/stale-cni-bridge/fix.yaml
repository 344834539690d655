fixes:
  remove-stale-bridge-addresses:
    causes: [stale-cni-bridge]
    if: cni.bridge-address[cni0] matches ^other or (cni.network is flannel and network.address[cni0] exists)
    title: Remove stale IP addresses from the cni0 bridge
    effect: The pods on the node restart with new addresses, and the bridge gets the correct one.
    risk: moderate
    interrupts: [cni]
    actions:
      - {use: readdress-pods, with: {bridge: cni0}}
    verify: network-serves
