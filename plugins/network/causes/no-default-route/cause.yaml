cause: no-default-route
component: network
title: No default route
sentence: '{node} has no default route: packets to Service IPs are rejected before NAT rules apply'
object: {route: default, actual: missing, expected: present}
messages:
  - 'dial tcp 10.96.0.1:443: connect: network is unreachable'
  - 'no default routes found in "/proc/net/route" or "/proc/net/ipv6_route"'
  - 'unable to select an IP from default routes'
why: The kernel looks up a route before translating Service IPs; without a route, the packet is never sent.
impact: Connections from the node to Service IPs fail with "network is unreachable". k3s and RKE2 may exit at startup.
diagnosis: >-
  The node has IP addresses, but "ip route" shows no default route. Alternatively, recent logs report a missing default
  route.
excludedBy: network.default-route exists
supports:
  - moderate: seen network.log.own-unreachable within 10 minutes
  - moderate: seen network.log.service-unreachable within 60 minutes
  - strong: network.default-route does not exist and network.address exists
  - hint: seen network.log.no-route within 10 minutes
  - strong: seen network.log.no-default-route within 10 minutes
  - strong: seen network.log.ends-without-route within 10 minutes
prior: 0.1
explains: [network, kubelet]
decidedBy: [network.addresses]
steps:
  - text: 'List the interfaces and routes; find the gateway address in your network documentation or the DHCP lease.'
    command: ip -br address; ip route; cat /run/systemd/netif/leases/* 2>/dev/null | grep 'ROUTER'
  - text: Add the default route.
    command: ip route add default via {your.gateway} dev {your.interface}
    risk: 'The route lasts until reboot. To roll back: ip route del default'
  - text: If the node has no gateway, add at least a route to the Service CIDR through any interface.
    command: ip route add 10.96.0.0/12 dev {your.interface}
    risk: Use your cluster's CIDR (--service-cluster-ip-range)
  - text: Persist the route in the network configuration.
    command: grep -rn -E 'gateway|Gateway|via' /etc/netplan /etc/network /etc/systemd/network /etc/NetworkManager/system-connections 2>/dev/null
  - text: Verify that Service IPs are reachable.
    command: ip route get 10.96.0.1 && curl -k --max-time 5 https://10.96.0.1/version
sources: [https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/]

signatures:
  network.log.ends-without-route:
    component: network
    title: 'k3s or RKE2 exits: no default route'
    in: ['*']
    pattern: '(?:level=fatal|FATA\[|Unable to find suitable network address)[^\n]*no default routes found in'

  network.log.own-unreachable:
    component: network
    title: The kernel has no route to an IPv4 address
    in: ['*']
    pattern: 'dial tcp \d+\.\d+\.\d+\.\d+:\d+: (?:connect|getsockopt): network is unreachable'

  network.log.service-unreachable:
    component: network
    title: No route from the node to a Service IP
    in: ['*']
    pattern: 'dial tcp (?:10\.\d+|172\.\d+|192\.168)\.\d+\.\d+:443: (?:connect|getsockopt): network is unreachable|(?:connect|getsockopt): network is unreachable[^\n]*:443'
