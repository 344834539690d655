# The active network tests (ADR 28).
components:
  connectivity:
    name: 'Pod traffic'
    layer: 75
    presentIf:
      any:
        - connectivity.passed exists or connectivity.failed exists or connectivity.denied exists
        - connectivity.no-address exists or connectivity.assigned-address exists
        - connectivity.gateway same as connectivity.pod-address[*]
    needs:
      - {component: cni, why: 'The CNI plugin sets up the routes and tunnels between pods.'}
    card:
      icon: link
      lane: networking
      row: 0
      status:
        - {if: connectivity.failed exists, degraded: 'Tests failed'}
        - {if: connectivity.passed exists, healthy: 'Tests passed'}

commands:
  connectivity-ports: {run: !file connectivity-ports.sh}
  connectivity-services: {run: !file connectivity-services.sh}
  connectivity-send: {run: !file connectivity-send.sh}
  connectivity-netns: {run: !file connectivity-netns.sh}
  connectivity-counters: {run: !file connectivity-counters.sh}

probes:
  connectivity.endpoints:
    component: connectivity
    writer: root
    wave: 3
    title: 'Pods, tunnels and addresses for the network tests'
    ask: lsns -t net; ip -d link; ip neigh; bridge fdb
    suggest: false
    run: !file connectivity-endpoints.sh
    privilege: root
    seconds: 20

  connectivity.tests:
    component: connectivity
    writer: root
    wave: 3
    title: 'Network tests'
    ask: nsenter -t PID -n ping -c 1 POD_IP
    suggest: false
    run: |
      measures=yes
      {use:connectivity-send}
    privilege: root
    seconds: 20

  connectivity.suspects:
    component: connectivity
    writer: root
    wave: 3
    title: 'Additional network tests for nodes with failures'
    ask: nsenter -t PID -n ping -c 1 POD_IP
    suggest: false
    run: '{use:connectivity-send}'
    privilege: root
    seconds: 20

  connectivity.counters-before:
    component: connectivity
    writer: root
    wave: 3
    title: 'Packet counters before the failed tests are repeated'
    ask: ip -s link; iptables-save -c
    suggest: false
    run: |
      {use:connectivity-netns}
      {use:connectivity-counters}
      counters idle; sleep 1; counters before
    privilege: root
    seconds: 20

  connectivity.resend:
    component: connectivity
    writer: root
    wave: 3
    title: 'Repeated network tests'
    ask: nsenter -t PID -n ping -c 8 POD_IP
    suggest: false
    run: '{use:connectivity-send}'
    privilege: root
    seconds: 20

  connectivity.counters-after:
    component: connectivity
    writer: root
    wave: 3
    title: 'Packet counters after the failed tests are repeated'
    ask: ip -s link; iptables-save -c
    suggest: false
    run: |
      {use:connectivity-netns}
      {use:connectivity-counters}
      counters after
    privilege: root
    seconds: 20

  connectivity.recheck:
    component: connectivity
    writer: root
    wave: 3
    title: 'State of the tested pods after a failure'
    ask: lsns -t net
    suggest: false
    run: !file connectivity-recheck.sh
    privilege: root

  connectivity.state:
    component: connectivity
    writer: root
    wave: 3
    title: 'Links, routes and rules of the node and the tested pods'
    quoted: '^\d+ (?:link ([^\\]+)|\S+ (.+))'
    ask: ip -d link; ip rule; ip route show table all; nft list ruleset
    suggest: false
    run: !file connectivity-state.sh
    privilege: root
    seconds: 20
    kilobytes: 2048

  connectivity.results:
    component: connectivity
    writer: root
    wave: 3
    title: 'Network test results'
    ask: gordianctl network NODE...
    suggest: false
    run: na computed-on-the-workstation
    privilege: root
    seconds: 20

facts:
  connectivity.passed:
    type: text
    from: [connectivity.results]
    pattern: '^passed (?P<subject>\S+) (?P<value>.+)'
  connectivity.failed:
    type: text
    from: [connectivity.results]
    pattern: '^failed (?P<subject>\S+) (?P<value>.+)'
  connectivity.denied:
    type: text
    from: [connectivity.results]
    pattern: '^denied (?P<subject>\S+) (?P<value>.+)'
  connectivity.refusing-service:
    type: text
    from: [connectivity.results]
    pattern: '^not-checked service .* → (?P<value>.+): refused$'
  connectivity.dns-policy:
    type: text
    from: [connectivity.results]
    pattern: '^denied dns-service (?P<value>.* udp/\d+: policy.*)'
  connectivity.policy-port:
    type: text
    from: [workloads.objects, workloads.api-objects]
    pattern: '^- NetworkPolicy (?P<subject>(?P<value>\S+) service=.+)'
  connectivity.denying-policy:
    type: text
    from: [connectivity.results]
    pattern: '^denied pod-to-pod .*: policy (?P<value>[^\s,]+)'
  connectivity.only-policy:
    type: text
    from: [connectivity.results]
    pattern: '^denied pod-to-pod .*: policy (?P<value>\S+)$'
  connectivity.denylist:
    type: text
    from: [connectivity.recheck]
    pattern: '^denylist (?P<subject>(?P<value>\S+))'
  connectivity.stopped-pod:
    type: text
    from: [connectivity.recheck]
    pattern: '^gone (?P<value>\d+)'
  connectivity.host-policies:
    type: text
    from: [connectivity.recheck]
    pattern: '^policies (?P<subject>cali-[tf]h\S+) (?P<value>.+)'
  connectivity.policy-chain:
    type: text
    from: [connectivity.recheck]
    pattern: '^policies (?P<subject>(?P<value>cali-[tf]h\S+))'
  connectivity.host-chain:
    type: text
    from: [connectivity.results]
    pattern: '^drop firewall .*\| -A (?P<value>cali-[tf]h\S+) .*End of tier'
  connectivity.captured-resolver:
    type: text
    from: [workloads.objects, workloads.api-objects]
    pattern: '^- Nameserver (?P<subject>\S+) (?P<value>\S+)'
  connectivity.drop:
    type: text
    from: [connectivity.results]
    pattern: '^drop (?P<subject>\S+) (?P<value>[^|\n]+) \|'
  connectivity.located:
    type: text
    from: [connectivity.results]
    pattern: '^drop (?P<value>\S+) '
  connectivity.drop-location:
    type: text
    from: [connectivity.results]
    pattern: '^drop (?P<subject>\S+) [^|\n]+\| (?P<value>[^|\n]+) \|'
  connectivity.drop-pod:
    type: text
    from: [connectivity.results]
    pattern: '^drop \S+ [^|\n]+\| pod (?P<value>[\da-f.:]+) '
  connectivity.drop-evidence:
    type: text
    from: [connectivity.results]
    pattern: '^drop (?P<subject>\S+) [^|\n]+\|[^|\n]*\| (?P<value>.+?)(?: \| counter .*)?$'
  connectivity.dropping-rule:
    type: text
    from: [connectivity.results]
    pattern: '^drop firewall [^|\n]+\|[^|\n]*\| (?P<value>.+?)(?: \| counter .*)?$'
  # The bridges of the kubelet's default network. kube-router and Multus leave hairpin mode off on theirs by design.
  connectivity.hairpin:
    type: text
    from: [connectivity.endpoints]
    pattern: '^link \d+: (?P<subject>veth\w+)@.* master (?:cni0|cbr0) state UP .* hairpin (?P<value>on|off) '
  connectivity.promiscuous-bridge:
    type: text
    from: [connectivity.endpoints]
    pattern: '^link \d+: (?P<value>cni0|cbr0): <[A-Z,]*PROMISC'

checks:
  connectivity.pods:
    component: connectivity
    title: 'Pod-to-pod traffic'
    state: true
    observes: [connectivity, cni]
    outcomes:
      - if: 'connectivity.failed[pod-to-pod] exists'
        failed: 'A pod cannot reach another pod: {connectivity.failed}'
      - if: connectivity.no-address exists
        failed: 'A running pod has no IP address'
      - if: connectivity.assigned-address exists
        failed: 'A pod no longer has its assigned IP address'
      - if: connectivity.gateway same as connectivity.pod-address[*]
        failed: 'A pod has the IP address of its own gateway'
      - if: 'kubelet.client-name same as connectivity.duplicate-ip[*] of any node or host.host-name same as connectivity.duplicate-ip[*] of any node'
        failed: 'Two pods have the same IP address: {other.subject}'
      - if: 'connectivity.failed[tunnel] exists'
        failed: 'The tunnel between two nodes loses packets: {connectivity.failed}'
      # The denied test shows that the CNI plugin enforces policies.
      - if: 'connectivity.denying-policy same as connectivity.policy-port[*] of any node'
        failed: 'A NetworkPolicy allows the port of a Service instead of its targetPort: {other.subject}'
      - if: 'connectivity.only-policy same as connectivity.denylist[*] of any node'
        failed: 'Policy {other.subject} has only Deny rules, so Calico also drops the traffic that they do not match'
      - if: connectivity.stopped-pod exists
        degraded: 'A pod stopped during the network tests, so they are incomplete. Run the diagnosis again'
      - if: 'connectivity.denied[pod-to-pod] exists'
        healthy: 'A NetworkPolicy denies the test traffic, which is not a fault: {connectivity.denied}'
      - if: 'connectivity.passed[pod-to-pod] exists'
        healthy: 'Pods reach the tested pods'
    otherwise: {unknown: 'No pod or address to test'}

  connectivity.full-size:
    component: connectivity
    title: 'Full-size packets'
    state: true
    observes: [connectivity, cni]
    outcomes:
      - if: 'connectivity.failed[full-size] exists and connectivity.failed[pod-to-pod] contains icmp'
        unknown: 'Small packets are lost too'
      - if: 'connectivity.failed[full-size] exists'
        failed: 'Full-size packets between pods are lost: {connectivity.failed}'
      - if: 'connectivity.denied[full-size] exists'
        healthy: 'A NetworkPolicy denies the test traffic, which is not a fault: {connectivity.denied}'
      - if: 'connectivity.passed[full-size] exists'
        healthy: 'Full-size packets reach the tested pods'
    otherwise: {unknown: 'No pod or address to test'}

  connectivity.api:
    component: connectivity
    title: 'API server access from pods'
    state: true
    observes: [connectivity, cni, apiserver, kube-proxy]
    outcomes:
      - if: 'connectivity.failed[api-*] exists'
        failed: 'A pod cannot connect to the API server: {connectivity.failed}'
      - if: 'connectivity.denied[api-*] exists'
        healthy: 'A NetworkPolicy denies the test traffic, which is not a fault: {connectivity.denied}'
      - if: 'connectivity.passed[api-*] exists'
        healthy: 'Pods can connect to the API server'
    otherwise: {unknown: 'No pod or address to test'}

  connectivity.dns:
    component: connectivity
    title: 'Cluster DNS queries from pods'
    state: true
    observes: [connectivity, cni, coredns, kube-proxy, kubelet, apiserver]
    outcomes:
      - if: 'connectivity.failed[dns-pod] exists or connectivity.failed[dns-service] exists'
        failed: 'A pod cannot resolve a cluster name: {connectivity.failed}'
      # Isolating a namespace is common. Allowing other traffic but not DNS over UDP, or closing the DNS pods to everyone, is a mistake.
      - if:
          any:
            - all:
                - connectivity.dns-policy exists and connectivity.passed[dns-service] contains tcp/
                - not connectivity.denied[dns-service] contains tcp/
            - connectivity.dns-policy exists and connectivity.passed[pod-to-pod] exists and not connectivity.passed[dns-service] exists
            - connectivity.dns-policy contains kube-system/ and not connectivity.passed[dns-service] exists on any node
        failed: 'A NetworkPolicy denies DNS queries: {connectivity.dns-policy}'
      - if: 'connectivity.denied[dns-pod] exists or connectivity.denied[dns-service] exists'
        healthy: 'A NetworkPolicy denies the test traffic, which is not a fault: {connectivity.denied}'
      - if: 'connectivity.passed[dns-pod] exists or connectivity.passed[dns-service] exists'
        healthy: 'Pods resolve cluster names'
    otherwise: {unknown: 'No pod or address to test'}

  connectivity.services:
    component: connectivity
    title: 'Connections to application Services'
    state: true
    observes: [connectivity, cni, kube-proxy, workloads]
    outcomes:
      - if: 'connectivity.failed[service] exists'
        failed: 'A pod cannot connect to a Service: {connectivity.failed}'
      - if: connectivity.refusing-service exists and not workloads.closed-port exists on any node
        degraded: 'Service {connectivity.refusing-service} refuses connections. Compare its targetPort with the ports on which its pods listen'
      - if: 'connectivity.passed[service] exists'
        healthy: 'Pods connect to the tested Services'
    otherwise: {unknown: 'No pod or address to test'}

  connectivity.service-names:
    component: connectivity
    title: 'DNS names of application Services'
    state: true
    observes: [coredns, apiserver]
    outcomes:
      - if: 'connectivity.failed[service-name] exists'
        failed: 'The name of a Service does not resolve to its cluster IP: {connectivity.failed}'
      - if: 'connectivity.passed[service-name] contains ": overridden "'
        healthy: 'The name of a Service is overridden with an address that accepts connections: {connectivity.passed}'
      - if: 'connectivity.passed[service-name] exists'
        healthy: 'The tested Service names resolve to their cluster IPs'
    otherwise: {unknown: 'No pod or address to test'}

  connectivity.webhooks:
    component: connectivity
    title: 'Webhook access from the API server'
    state: true
    observes: [connectivity, cni]
    outcomes:
      - if: 'connectivity.failed[webhook] exists'
        failed: 'The API server cannot reach a webhook pod: {connectivity.failed}'
      - if: 'connectivity.denied[webhook] exists'
        degraded: 'A NetworkPolicy denies calls to a webhook: {connectivity.denied}'
      - if: 'connectivity.passed[webhook] exists'
        healthy: 'The network path to the webhook pod works'
    otherwise: {unknown: 'No pod or address to test'}

  connectivity.upstream:
    component: connectivity
    title: 'Upstream DNS queries'
    state: true
    observes: [coredns]
    outcomes:
      - if: 'connectivity.failed[dns-upstream] exists and connectivity.located is not policy'
        failed: 'A DNS query for an external name fails: {connectivity.failed}'
      - if:
          all:
            - connectivity.failed[dns-upstream] exists and connectivity.passed[dns-upstream] exists
            - any:
                - coredns.forward matches "^(?:\w+://)?\d" on any node and not network.nameserver same as coredns.forward[*] of any node
                # CoreDNS should be using the resolvers that respond to its node.
                - all:
                    - coredns.forward is /etc/resolv.conf on any node and not connectivity.located exists
                    - every connectivity.failed[dns-upstream] contains "("
        failed: 'A DNS query for an external name fails: {connectivity.failed}'
      - if: 'connectivity.failed[dns-upstream] exists'
        degraded: 'A DNS query for an external name fails: {connectivity.failed}'
      - if: 'connectivity.passed[dns-upstream] exists'
        healthy: 'Upstream DNS responds'
      - if: 'network.nameserver same as connectivity.captured-resolver[*] of any node and connectivity.passed exists and seen coredns.log.upstream within 15 minutes'
        failed: 'The resolver of the node is an external IP of Service {other.subject}, which does not answer'
    otherwise: {unknown: 'No pod or address to test'}

  connectivity.nodes:
    component: connectivity
    title: 'Traffic to node addresses'
    state: true
    observes: [connectivity, cni]
    outcomes:
      - if: 'connectivity.failed[*-to-node] exists'
        degraded: 'A node responds neither to ping nor on the kubelet port: {connectivity.failed}'
      - if: 'connectivity.denied[*-to-node] exists'
        healthy: 'A NetworkPolicy denies the test traffic, which is not a fault: {connectivity.denied}'
      - if: 'connectivity.passed[*-to-node] exists'
        healthy: 'The tested node addresses respond'
    otherwise: {unknown: 'No pod or address to test'}

  # https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#a-pod-fails-to-reach-itself-via-the-service-ip
  connectivity.hairpin:
    component: connectivity
    title: 'Traffic from a pod to its own Service'
    state: true
    outcomes:
      - if: connectivity.hairpin is off and not connectivity.promiscuous-bridge exists
        degraded: 'Hairpin mode is off on {subject}, so its pod cannot reach itself through a Service. Set hairpinMode to true in the CNI configuration, then recreate the pod'
      # Without tests, this check alone would show pod traffic as healthy.
      - if: connectivity.passed exists
        healthy: 'No bridge stops packets that return to their pod'
    otherwise: {unknown: 'No pod or address to test'}
