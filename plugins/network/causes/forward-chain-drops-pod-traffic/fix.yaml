fixes:
  allow-pod-forwarding:
    causes: [forward-chain-drops-pod-traffic]
    if:
      all:
        - not firewall.unit[firewalld] is active
        - not firewall.ufw is active
        - controller-manager.flag-cluster-cidr exists
    title: Allow pod traffic forwarding ({controller-manager.flag-cluster-cidr}) until reboot
    effect: >-
      Pod traffic is forwarded. Also reconfigure the tool that set the FORWARD policy, or it may restore that policy at
      boot.
    risk: high
    actions:
      - run: iptables -C FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null || iptables -I FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT
        text: Allow forwarding from the pod CIDR.
        risk: These rules come first in the FORWARD chain, so NetworkPolicies and firewall rules in that chain no longer restrict pod traffic.
        was: iptables -C FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null && echo there || echo none
        undo: '[ "$WAS" = there ] || ! iptables -C FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null || iptables -D FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT'
      - run: iptables -C FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null || iptables -I FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT
        text: Allow forwarding to the pod CIDR.
        was: iptables -C FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null && echo there || echo none
        undo: '[ "$WAS" = there ] || ! iptables -C FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT 2>/dev/null || iptables -D FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT'
    verify:
      command: iptables -C FORWARD -s {controller-manager.flag-cluster-cidr} -j ACCEPT && iptables -C FORWARD -d {controller-manager.flag-cluster-cidr} -j ACCEPT
      says: the FORWARD chain accepts pod traffic
      stable: 10
      within: 30
