fixes:
  bridge-and-forwarding:
    causes: [br-netfilter-or-ip-forward-off, bridge-bypasses-service-rules]
    title: Enable the kernel settings that pod traffic lacks, now and at boot
    effect: Running workloads and services are not interrupted. With br_netfilter, the firewall rules apply to every bridge on the node.
    risk: low
    # With forwarding on, the bridge is the fault. Calico and Cilium use none: if they lack forwarding and br_netfilter, no
    # action applies, and set-sysctl is offered instead.
    actions:
      - use: load-module
        with: {name: br_netfilter}
        if: &bridge-is-unfiltered >-
          not host.sysctl[net.ipv4.ip_forward] is 0 or
          (not host.sysctl[net.bridge.bridge-nf-call-iptables] is 1 and not cni.plugin-types matches "^(calico|cilium-cni)$")
      - use: set-sysctl
        with: {name: net.ipv4.ip_forward, value: '1'}
        if:
          all:
            - host.sysctl[net.ipv4.ip_forward] is 0
            - any: ['host.sysctl[net.bridge.bridge-nf-call-iptables] is 1', *bridge-is-unfiltered]
      - use: set-sysctl
        with: {name: net.bridge.bridge-nf-call-iptables, value: '1'}
        if: *bridge-is-unfiltered
    verify:
      command: '[ "$(sysctl -n net.ipv4.ip_forward)" = 1 ] && [ "$(sysctl -n net.bridge.bridge-nf-call-iptables)" = 1 ]'
      says: both sysctls stay enabled
      stable: 10
      within: 30
