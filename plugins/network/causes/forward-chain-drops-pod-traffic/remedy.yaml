remedies:
  forward-for-pods:
    causes: [forward-chain-drops-pod-traffic]
    if:
      all:
        - not firewall.unit[firewalld] is active
        - not firewall.ufw is active
        - controller-manager.flag-cluster-cidr exists
    title: Forward the packets of pods ({controller-manager.flag-cluster-cidr}), until the next boot
    effect: 'Packets of the pod network pass; what set the policy may set it again at boot: correct it there, too.'
    risk: high
    actions:
      - run: iptables -C FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null || iptables -I FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT
        text: Forward packets from pods.
        risk: These rules come first in the FORWARD chain, so NetworkPolicies and firewall rules in that chain no longer restrict pod traffic.
        was: iptables -C FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null && echo there || echo none
        undo: '[ "$WAS" = there ] || ! iptables -C FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null || iptables -D FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT'
      - run: iptables -C FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null || iptables -I FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT
        text: Forward packets to pods.
        was: iptables -C FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null && echo there || echo none
        undo: '[ "$WAS" = there ] || ! iptables -C FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null || iptables -D FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT'
    verify:
      command: iptables -C FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT && iptables -C FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT
      says: the FORWARD chain lets packets of pods pass
      stable: 10
      within: 30
