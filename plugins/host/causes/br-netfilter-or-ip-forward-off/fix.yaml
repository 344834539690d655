fixes:
  bridge-and-forwarding:
    causes: [br-netfilter-or-ip-forward-off, bridge-bypasses-service-rules]
    title: Enable br_netfilter and IP forwarding persistently
    effect: Running workloads and services are not interrupted.
    risk: low
    actions:
      - {use: load-module, with: {name: br_netfilter}}
      - {use: set-sysctl, with: {name: net.ipv4.ip_forward, value: '1'}}
      - {use: set-sysctl, with: {name: net.bridge.bridge-nf-call-iptables, value: '1'}}
    verify:
      command: '[ "$(sysctl -n net.ipv4.ip_forward)" = 1 ] && [ "$(sysctl -n net.bridge.bridge-nf-call-iptables)" = 1 ]'
      says: both sysctls stay enabled
      stable: 10
      within: 30
