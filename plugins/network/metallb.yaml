# Messages of the MetalLB controller, speaker and webhooks.
signatures:
  metallb-no-address-available:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: (?:Failed to allocate IP for \S+|IP allocation failed:) no available IPs
    title: MetalLB has no pool with a free address for the Service
    object: {apiObject: IPAddressPool}
    why: 'The Service stays pending if no IPAddressPool exists or all are used up. MetalLB also skips pools with autoAssign: false, another IP family, or a serviceAllocation that excludes the Service.'
    steps:
      - text: List the pools and the addresses that Services use.
        command: kubectl get ipaddresspools.metallb.io -A; kubectl get services -A | grep LoadBalancer
      - text: Create or extend an IPAddressPool in the namespace of MetalLB, and announce it with an L2Advertisement or BGPAdvertisement. Since version 0.13, MetalLB ignores its ConfigMap.
        risk: An address that another host or a DHCP server uses causes an address conflict.
    sources: [https://metallb.io/troubleshooting/, https://github.com/metallb/metallb/blob/main/internal/allocator/allocator.go]

  metallb-address-outside-pools:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: (?:Failed to allocate IP for \S+|IP allocation failed:) \W*(?P<object>[0-9a-f][0-9a-f.:]+)[^\]]*\]? is not allowed in config
    title: The Service requests {object}, which no MetalLB pool provides
    object: {apiField: loadBalancerIP, actual: '{object}'}
    why: An address in spec.loadBalancerIP or the loadBalancerIPs annotation must belong to an IPAddressPool. With avoidBuggyIPs, a pool excludes addresses that end in .0 or .255.
    steps:
      - text: List the pools and the addresses that Services use.
        command: kubectl get ipaddresspools.metallb.io -A; kubectl get services -A | grep LoadBalancer
      - text: Add the address to a pool, or request one that is in a pool.
        risk: An address that another host or a DHCP server uses causes an address conflict.
    sources: [https://metallb.io/troubleshooting/, https://github.com/metallb/metallb/blob/main/internal/allocator/allocator.go]

  metallb-pool-unknown:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: (?:Failed to allocate IP for \S+|IP allocation failed:) unknown pool \W*(?P<object>[\w.-]+)
    title: The Service requests the MetalLB pool {object}, which does not exist
    object: {apiObject: 'IPAddressPool {object}', actual: missing}
    why: The address-pool annotation must name an IPAddressPool in the namespace of MetalLB. MetalLB does not fall back to another pool.
    steps:
      - text: List the pools and the addresses that Services use.
        command: kubectl get ipaddresspools.metallb.io -A; kubectl get services -A | grep LoadBalancer
      - text: Correct the address-pool annotation of the Service, or create the pool.
        risk: An address that another host or a DHCP server uses causes an address conflict.
    sources: [https://github.com/metallb/metallb/blob/main/internal/allocator/allocator.go]

  metallb-address-taken:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern:
      - can't change sharing key for \S+ address also in use by [\w.-]+/[\w.-]+
      - '(?:Failed to allocate IP for \S+|IP allocation failed:) port \S+ is already in use on '
    title: Another Service has the requested MetalLB address, and the two cannot share it
    object: {apiField: loadBalancerIP}
    why: 'Services share an address only if they have the same allow-shared-ip annotation and different ports. They must also both use externalTrafficPolicy: Cluster, or select the same pods.'
    steps:
      - text: List the pools and the addresses that Services use.
        command: kubectl get ipaddresspools.metallb.io -A; kubectl get services -A | grep LoadBalancer
      - text: Request another address, or make both Services meet the conditions for sharing.
        risk: If the address of a Service changes, its clients and DNS records must follow.
    sources: [https://metallb.io/usage/#ip-address-sharing, https://github.com/metallb/metallb/blob/main/internal/allocator/allocator.go]

  metallb-pools-overlap:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: CIDR \S+ in pool \W*(?P<object>[\w.-]+)\W* overlaps with already defined CIDR
    title: The MetalLB pool {object} overlaps an address range that is already defined
    object: {apiObject: 'IPAddressPool {object}', actual: invalid}
    why: MetalLB validates all pools together and rejects a configuration that lists an address twice. This often happens when a pool is applied again under a new name.
    steps:
      - text: List the pools and the addresses that Services use.
        command: kubectl get ipaddresspools.metallb.io -A; kubectl get services -A | grep LoadBalancer
      - text: Edit the existing pool, or give the new one a separate range.
        risk: If the address of a Service changes, its clients and DNS records must follow.
    sources: [https://github.com/metallb/metallb/blob/main/internal/config/config.go]

  metallb-wrong-namespace:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: 'metallb\.io\W+denied the request: resource must be created in (?P<object>[\w-]+) namespace'
    title: MetalLB accepts its resources only in the namespace {object}
    object: {apiField: metadata.namespace}
    why: MetalLB reads pools, advertisements and peers only from the namespace in which it runs, and its webhook rejects them elsewhere.
    steps:
      - text: Set metadata.namespace to the namespace in the error, and apply the manifest again.
        risk: MetalLB starts to use the configuration immediately.
    sources: [https://metallb.io/configuration/]

  metallb-node-excluded:
    order: 30
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: speaker's node has labeled \W*node\.kubernetes\.io/exclude-from-external-load-balancers
    title: MetalLB does not announce from a node labeled exclude-from-external-load-balancers
    object: {apiField: node.kubernetes.io/exclude-from-external-load-balancers, actual: present}
    why: kubeadm puts this label on control plane nodes. That is harmless while another node can announce the Service; otherwise, the Service gets an address that nobody answers on.
    steps:
      - text: List the nodes without the label.
        command: kubectl get nodes -l '!node.kubernetes.io/exclude-from-external-load-balancers'
      - text: If none of them can announce the Service, remove the label, or run the speakers with --ignore-exclude-lb.
        command: kubectl label node NAME node.kubernetes.io/exclude-from-external-load-balancers-
        risk: The node starts to receive load balancer traffic.
    sources: [https://metallb.io/troubleshooting/]

  metallb-interface-missing:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: the interfaces specified by LB IP \S+ doesn't exist in assigned node \W*(?P<object>[\w.-]+)
    title: '{object} has none of the interfaces that the MetalLB L2Advertisement lists'
    object: {apiField: spec.interfaces, in: L2Advertisement}
    why: MetalLB elects the announcing node without regard to the interface list. If that node has none of the interfaces, the address is not announced.
    steps:
      - text: Compare the list with the interfaces of that node.
        command: kubectl get l2advertisements.metallb.io -A -o wide; ip -br link
      - text: Correct spec.interfaces, or add nodeSelectors that select only nodes with those interfaces.
        risk: Addresses can move to another node, which interrupts their connections.
    sources: [https://metallb.io/troubleshooting/, https://github.com/metallb/metallb/blob/main/speaker/layer2_controller.go]

  metallb-memberlist-key-differs:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern:
      - '"component":"Memberlist".*No installed keys could decrypt the message'
      - 'partial join: .*No installed keys could decrypt the message'
    title: A MetalLB speaker and its peer use different memberlist keys
    object: {apiObject: Secret memberlist}
    why: Speakers read the key at startup, so they disagree if the Secret was recreated and only some restarted. The peer can also be another MetalLB version or installation. Speakers that cannot talk to each other can announce the same address.
    steps:
      - text: Check that the sender is a speaker of this installation, and compare the ages of the pods and the Secret.
        command: kubectl -n metallb-system get pods,secrets -o wide
      - text: Restart the speakers.
        command: kubectl -n metallb-system rollout restart daemonset/NAME
        risk: Load balancer addresses are briefly unreachable.
    sources: [https://github.com/metallb/metallb/issues/1768, https://github.com/metallb/metallb/blob/main/internal/speakerlist/speakerlist.go]

  metallb-speakers-unreachable:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: 'partial join: .*[Ff]ailed to join \S+ dial tcp (?P<object>\S+:7946): (?:i/o timeout|connect: no route to host)'
    title: A MetalLB speaker cannot reach its peer at {object}
    object: {resource: '{object}', actual: unreachable}
    why: Speakers use TCP and UDP port 7946 to learn which nodes are alive. The other node is down, or a firewall blocks the port. With a blocked port, several nodes can announce the same address in layer 2 mode.
    steps:
      - text: Check that the other node is ready, and test the port from this node.
        command: kubectl get nodes -o wide; nc -vz -w 3 ADDRESS 7946
      - text: Allow TCP and UDP port 7946 between all nodes.
        risk: The port becomes reachable, so allow only the addresses of the nodes.
    sources: [https://metallb.io/#requirements]

  metallb-memberlist-port-taken:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: 'failed to create memberlist: .*listen (?:tcp|udp) \S*:7946: bind: address already in use'
    title: Another process uses port 7946, which the MetalLB speaker needs
    object: {resource: port 7946}
    why: The speaker uses the host network. Docker Swarm and a second MetalLB installation listen on the same port.
    steps:
      - text: Find the process that holds the port.
        command: ss -lntup 'sport = :7946'
      - text: Remove the duplicate installation, or set METALLB_ML_BIND_PORT to the same free port on all speakers.
        risk: Load balancer addresses are briefly unreachable.
    sources: [https://github.com/metallb/metallb/blob/main/speaker/main.go]

  metallb-peer-asn-differs:
    order: 20
    kind: failure
    in: ['*']
    component: network
    quotes: false
    pattern: unexpected peer ASN (?P<actual>\d+), want (?P<wanted>\d+)
    title: The BGP router has AS number {actual}, but MetalLB expects {wanted}
    object: {apiField: spec.peerASN, in: BGPPeer, actual: '{wanted}'}
    why: The speaker closes the session if the router reports an AS number other than peerASN, so no routes are announced to that router.
    steps:
      - text: Compare peerAddress, peerASN and myASN with the configuration of the router.
        command: kubectl get bgppeers.metallb.io -A -o yaml
      - text: Correct the BGPPeer.
        risk: The router starts to send Service traffic to the nodes.
    sources: [https://metallb.io/troubleshooting/, https://github.com/metallb/metallb/blob/main/internal/bgp/native/native.go]
